package dev.lockstep.importer.csv;

import dev.lockstep.importer.api.SourcePosition;

/**
 * A field of a CSV file, before its value is parsed.
 *
 * @param text null if the field is empty and has no quotes
 */
record CsvField(String text, boolean isQuoted, SourcePosition place) {
  /** Whether the field is empty or white space, and has no quotes. */
  boolean isBlank() {
    return text == null || !isQuoted && text.isBlank();
  }
}
