package dev.lockstep.importer.csv;

import dev.lockstep.importer.api.SourcePosition;
import java.util.List;

/**
 * A row of a CSV file, before its values are parsed.
 *
 * @param fields never empty; an empty line has one field without text
 */
record CsvRow(List<CsvField> fields) {
  SourcePosition place() {
    return fields.get(0).place();
  }

  /** Whether all fields are blank. */
  boolean isBlank() {
    return fields.stream().allMatch(CsvField::isBlank);
  }

  /** The number of fields that are not blank. */
  long filled() {
    return fields.stream().filter(field -> !field.isBlank()).count();
  }
}
