package dev.lockstep.importer.own;

import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.api.Progress;
import dev.lockstep.importer.core.DialectConnection;
import dev.lockstep.importer.core.Import;
import dev.lockstep.importer.dumpformat.Audience;
import dev.lockstep.importer.dumpformat.DumpFrame;
import dev.lockstep.importer.dumpformat.DumpScanner;
import dev.lockstep.importer.dumpformat.ImpliedKey;
import dev.lockstep.importer.shared.Counts;
import dev.lockstep.importer.shared.TargetSettings;
import dev.lockstep.sql.syntax.text.Words;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * Runs a script of {@code lockstep dump}. The script is too large for one transaction, so a failed
 * import drops what it has created.
 */
public final class OwnDumpImport implements Import {
  private final Path file;
  private final DialectConnection dialect;
  private final CreatedObjects created = new CreatedObjects();
  private boolean isStandardMode;
  private long tables;
  private long rows;

  public OwnDumpImport(Path file, DialectConnection dialect) {
    this.file = file;
    this.dialect = dialect;
  }

  @Override
  public String run(Connection connection, Progress progress)
      throws IOException, SQLException, ImportException {
    isStandardMode = DumpFrame.isStandardMode(file);
    DumpFrame.requireComplete(file);
    requireMode(TargetSettings.of(connection).isStandardMode());
    if (isStandardMode) {
      connection.setSchema("public");
    }
    // In SQLite's mode, foreign keys are part of their tables, and so precede the rows.
    execute(connection, "PRAGMA foreign_keys = OFF");
    try (DumpScanner dump = new DumpScanner(file, isStandardMode)) {
      try {
        load(dump, connection, progress);
      } catch (SQLException e) {
        throw new ImportException(dump.place() + ": " + e.getMessage(), e);
      }
    } catch (IOException | ImportException e) {
      throw new ImportException(e.getMessage() + created.dropAll(connection), e);
    }
    return Counts.of(tables, "table")
        + " with "
        + Counts.of(rows, "row")
        + (tables == 1 ? " was" : " were")
        + " imported";
  }

  private void requireMode(boolean isTargetStandard) throws ImportException {
    if (isStandardMode && !isTargetStandard) {
      throw new ImportException(
          file
              + " is in the standard mode, and the database is not; add sqlMode=standard to the"
              + " URL. Nothing was imported");
    } else if (!isStandardMode && isTargetStandard) {
      throw new ImportException(
          file
              + " is in SQLite's mode, and the database is not; import it after 'CREATE DATABASE"
              + " name sql_mode = sqlite'. Nothing was imported");
    }
  }

  private void load(DumpScanner dump, Connection connection, Progress progress)
      throws IOException, SQLException, ImportException {
    long size = Files.size(file);
    Runnable report = () -> progress.at(file.getFileName().toString(), dump.chars(), size);
    for (String sql = dump.nextStatement(); sql != null; sql = dump.nextStatement()) {
      if (Thread.interrupted()) {
        throw new ImportException(dump.place() + ": interrupted");
      }
      Words words = Words.of(sql);
      if (words.are(0, "COPY") && dump.audience() == Audience.POSTGRESQL) {
        dump.skipRows();
      } else if (words.are(0, "COPY")) {
        rows += new CopiedRows(connection, words, isStandardMode).load(dump, report);
        tables++;
      } else if (dump.audience() != Audience.POSTGRESQL && words.size() > 0) {
        define(sql, dump.audience(), connection);
        created.note(words);
      }
      report.run();
    }
  }

  private void define(String sql, Audience audience, Connection plain) throws SQLException {
    if (!isStandardMode || audience == Audience.LOCKSTEP_WITHOUT_DIALECT) {
      execute(plain, sql);
    } else if (createsFurtherSchema(Words.of(sql))) {
      try (Connection withSchemas = dialect.openWithRealSchemas()) {
        execute(withSchemas, sql);
      }
    } else if (ImpliedKey.isIn(sql)) {
      try (Connection withKeys = dialect.openWithImpliedKeys()) {
        withKeys.setSchema("public");
        defineWithDialect(sql, withKeys, plain);
      }
    } else {
      defineWithDialect(sql, dialect.get(), plain);
    }
  }

  private static void defineWithDialect(String sql, Connection connection, Connection plain)
      throws SQLException {
    try {
      execute(connection, sql);
    } catch (SQLException e) {
      // Only the dialect refuses an index or generated column that depends on the time zone.
      if (!"42P17".equals(e.getSQLState())) {
        throw e;
      }
      execute(plain, sql);
    }
  }

  /** A dump gives {@code public} its second name with IF NOT EXISTS. */
  static boolean createsFurtherSchema(Words sql) {
    return sql.are(0, "CREATE", "SCHEMA") && sql.size() == 3;
  }

  static void execute(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.setEscapeProcessing(false);
      statement.execute(sql);
    }
  }
}
