package dev.lockstep.cli.importer.csv;

import dev.lockstep.cli.importer.core.SourcePlace;

/**
 * A field of a CSV file as it stands there.
 *
 * @param text null if nothing stands between the delimiters, not even quotes
 * @param isQuoted whether quotes enclose it
 */
record CsvField(String text, boolean isQuoted, SourcePlace place) {
  /** Whether a person sees nothing in it. */
  boolean isBlank() {
    return text == null || !isQuoted && text.isBlank();
  }
}
