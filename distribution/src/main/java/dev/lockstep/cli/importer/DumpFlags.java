package dev.lockstep.cli.importer;

import dev.lockstep.importer.api.DumpDialect;
import dev.lockstep.importer.api.ScriptOptions;
import java.util.List;
import picocli.CommandLine.Option;

/** The options for SQL files. */
final class DumpFlags {
  @Option(
      names = "--dialect",
      paramLabel = "NAME",
      description =
          "Dialect of an SQL file: ${COMPLETION-CANDIDATES}. Default: detected from the file.")
  private DumpDialect dialect;

  @Option(
      names = "--large-objects",
      paramLabel = "COLUMN",
      split = ",",
      description =
          "Columns of a PostgreSQL dump, as TABLE.COLUMN, that hold numbers of large objects"
              + " although their type is not oid.")
  private List<String> largeObjectColumns = List.of();

  /** Scripts may still name this option. A dump of PostgreSQL always keeps its schemas. */
  @Option(names = "--keep-schemas", hidden = true)
  void keepSchemas(boolean always) {}

  @Option(
      names = "--strict",
      description =
          "Import nothing if a definition of a PostgreSQL or MySQL dump would be left out.")
  private boolean isStrict;

  ScriptOptions options(long fromLine) {
    return new ScriptOptions(dialect, largeObjectColumns, isStrict, fromLine);
  }
}
