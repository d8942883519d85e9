package dev.lockstep.cli.importer.script;

import dev.lockstep.cli.importer.core.ImportException;
import dev.lockstep.cli.importer.core.StatementSource;
import dev.lockstep.cli.importer.foreign.ForeignDump;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.Map;

/**
 * An SQL file that can be read repeatedly.
 *
 * @param charset the encoding, unless the file is recognised as UTF-16
 * @param foreign translates the file; null if it is in SQLite's dialect
 */
record DumpFile(Path path, Charset charset, ForeignDump foreign) {
  StatementSource open() throws IOException, ImportException {
    return foreign == null ? new DumpReader(path, charset) : foreign.open();
  }

  /** Opens the file for plain SQLite, in which an import stages new tables. */
  StatementSource openForStaging() throws IOException, ImportException {
    return foreign == null ? open() : foreign.openForStaging();
  }

  /** Returns the definitions that the target gets in place of the staged ones, by table. */
  Map<String, String> translatedTables() {
    return foreign == null ? Map.of() : foreign.translatedTables();
  }
}
