package dev.lockstep.importer.csv;

import dev.lockstep.importer.api.ImportException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Reads what is imported to its end. */
final class WholeFile {
  private WholeFile() {}

  static void csv(Path file) throws IOException, ImportException {
    try (CsvReader reader = new CsvReader(file, StandardCharsets.UTF_8, ',', false)) {
      while (reader.next() != null) {
        // Only read.
      }
    }
  }

  /** What a cell may mean. */
  static void cell(String text) {
    NumberSpelling.POINT.read(text);
    NumberSpelling.COMMA.read(text);
    new DateSpelling(true, true).read(text);
    new BooleanSpelling().read(text);
    new HexSpelling().read(text);
    TimeText.read(text);
  }
}
