package dev.lockstep.cli.importer.csv;

import dev.lockstep.cli.importer.core.SourcePlace;
import java.util.List;

/**
 * A row of a CSV file as it stands there.
 *
 * @param fields at least one; an empty line has one without a text
 */
record CsvRow(List<CsvField> fields) {
  SourcePlace place() {
    return fields.get(0).place();
  }

  /** Whether a person sees nothing but delimiters in it. */
  boolean isBlank() {
    return fields.stream().allMatch(CsvField::isBlank);
  }

  /** Fields in which a person sees something. */
  long filled() {
    return fields.stream().filter(field -> !field.isBlank()).count();
  }
}
