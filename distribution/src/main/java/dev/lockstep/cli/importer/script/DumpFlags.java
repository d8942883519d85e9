package dev.lockstep.cli.importer.script;

import dev.lockstep.cli.importer.dialect.DumpDialect;
import java.util.List;
import picocli.CommandLine.Option;

/** The options for SQL files. */
public final class DumpFlags {
  static final String DIALECT_ADVICE =
      "; if the file was written for another database, use --dialect postgresql or --dialect mysql";

  @Option(
      names = "--dialect",
      paramLabel = "NAME",
      description =
          "Dialect of an SQL file: ${COMPLETION-CANDIDATES}. Default: detected from the file.")
  DumpDialect dialect;

  @Option(
      names = "--large-objects",
      paramLabel = "COLUMN",
      split = ",",
      description =
          "Columns of a PostgreSQL dump, as TABLE.COLUMN, that hold numbers of large objects"
              + " although their type is not oid.")
  List<String> largeObjectColumns = List.of();

  public boolean isGiven() {
    return dialect != null || !largeObjectColumns.isEmpty();
  }
}
