package dev.lockstep.importer.api;

import java.util.List;

/**
 * The options for SQL files.
 *
 * @param dialect null if it is to be detected
 * @param largeObjectColumns the columns, as TABLE.COLUMN, that hold numbers of large objects
 * @param isStrict whether nothing is imported if a definition would be left out
 * @param fromLine the line at which to start; earlier statements are skipped
 */
public record ScriptOptions(
    DumpDialect dialect, List<String> largeObjectColumns, boolean isStrict, long fromLine) {

  public ScriptOptions {
    largeObjectColumns = List.copyOf(largeObjectColumns);
  }

  /** Whether the user has chosen something that only the translation of an SQL file can do. */
  public boolean needsTranslation() {
    return dialect != null || !largeObjectColumns.isEmpty();
  }
}
