package dev.lockstep.importer.own;

import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.api.ImportOptions;
import dev.lockstep.importer.api.Progress;
import dev.lockstep.importer.core.Import;
import dev.lockstep.importer.core.ImportReport;
import dev.lockstep.importer.dumpformat.Audience;
import dev.lockstep.importer.dumpformat.DumpFrame;
import dev.lockstep.importer.dumpformat.DumpScanner;
import dev.lockstep.importer.dumpformat.GuardSettings;
import dev.lockstep.importer.dumpformat.RightsStatement;
import dev.lockstep.importer.meaning.MergedStars;
import dev.lockstep.importer.meaning.SqliteMeaning;
import dev.lockstep.importer.meaning.UtcKeys;
import dev.lockstep.importer.rights.ImportedRights;
import dev.lockstep.importer.rights.TargetRights;
import dev.lockstep.importer.shared.Counts;
import dev.lockstep.importer.shared.TargetSettings;
import dev.lockstep.sql.legacy.schema.SchemaNameView;
import dev.lockstep.sql.runtime.stored.AccessTable;
import dev.lockstep.sql.syntax.text.Words;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs a script of {@code lockstep dump}. The script is too large for one transaction, so a failed
 * import drops what it has created.
 */
public final class OwnDumpImport implements Import {
  private static final String UNKNOWN_ORDER =
      "the dump does not tell the order of these views' columns; their * has the columns of USING"
          + " or NATURAL first, as in PostgreSQL";

  private final Path file;
  private final ImportOptions options;

  private final CreatedObjects created = new CreatedObjects();
  private final OldRoutines oldRoutines = new OldRoutines();
  private final ImportReport report = new ImportReport();
  private DumpFrame frame;
  private ImportedRights rights;
  private GuardSettings settings = GuardSettings.UPGRADED;
  private String path = "public";
  private long tables;
  private long rows;

  public OwnDumpImport(Path file, ImportOptions options) {
    this.file = file;
    this.options = options;
  }

  @Override
  public String run(Connection connection, Progress progress)
      throws IOException, SQLException, ImportException {
    frame = DumpFrame.of(file);
    DumpFrame.requireComplete(file);
    requireMode(TargetSettings.of(connection).isStandardMode());
    TargetRights target = TargetRights.of(connection);
    rights = new ImportedRights(target, TargetRights.objectsIn(connection), report);
    if (frame.isStandardMode()) {
      connection.setSchema("public");
    }
    // In SQLite's mode, foreign keys are part of their tables, and so precede the rows.
    execute(connection, "PRAGMA foreign_keys = OFF");
    try (DumpScanner dump = new DumpScanner(file, frame.isStandardMode())) {
      try {
        load(dump, connection, progress);
        if (frame.isStandardMode()) {
          connection.setSchema("public");
          oldRoutines.shortenPaths(connection);
          settings.giveTo(connection, !target.hadTables(), report);
        }
        applyRights(connection);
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
        + " imported"
        + report.text();
  }

  private void requireMode(boolean isTargetStandard) throws ImportException {
    if (frame.isStandardMode() && !isTargetStandard) {
      throw ImportException.needsPostgresKind(file.toString());
    } else if (!frame.isStandardMode() && isTargetStandard) {
      throw new ImportException(
          file
              + " is of SQLite's kind, and the database of PostgreSQL's; import it into a cluster"
              + " that was founded with --sql-mode sqlite, or after 'CREATE DATABASE name sql_mode"
              + " = sqlite'. Nothing was imported");
    }
  }

  private void load(DumpScanner dump, Connection connection, Progress progress)
      throws IOException, SQLException, ImportException {
    long size = Files.size(file);
    Runnable advance = () -> progress.at(file.getFileName().toString(), dump.chars(), size);
    for (String sql = dump.nextStatement(); sql != null; sql = dump.nextStatement()) {
      if (Thread.interrupted()) {
        throw new ImportException(dump.place() + ": interrupted");
      }
      Words words = Words.of(sql);
      if (words.are(0, "COPY") && dump.audience() == Audience.POSTGRESQL) {
        dump.skipRows();
      } else if (words.are(0, "COPY")) {
        usePathFor(words, connection);
        rows += new CopiedRows(connection, words, frame.isStandardMode()).load(dump, advance);
        tables++;
      } else if (settings.after(words) != null) {
        settings = settings.after(words);
      } else if (dump.audience() != Audience.POSTGRESQL && isLeftToTheEnd(words)) {
        rights.add(RightsStatement.of(words));
      } else if (dump.audience() != Audience.POSTGRESQL && words.size() > 0) {
        usePathFor(words, connection);
        Words meant = frame.isStandardMode() ? meant(words, dump.audience(), connection) : words;
        execute(connection, meant.sql());
        created.note(meant);
        if (frame.format() == 1
            && meant.are(0, "CREATE")
            && meant.isOneOf(1, "FUNCTION", "PROCEDURE")) {
          oldRoutines.add(meant, connection);
        }
        rights.noteDefinition(meant.sql());
      }
      advance.run();
    }
  }

  /**
   * Sets the search path for a statement. One that fills a table or materialized view runs the
   * functions of its definition. These need the object's schema and {@code public} first, and may
   * need any other.
   */
  private void usePathFor(Words sql, Connection connection) throws SQLException {
    int name = sql.are(0, "COPY") ? 1 : 3;
    String wanted = "public";
    if (frame.isStandardMode() && sql.isOneOf(0, "COPY", "REFRESH")) {
      String own = sql.isSymbol(name + 1, '.') ? sql.text(name, name + 1) : "public";
      wanted =
          Stream.concat(Stream.of(own, "public"), created.schemas().stream())
              .distinct()
              .collect(Collectors.joining(", "));
    }
    if (!wanted.equals(path)) {
      execute(connection, "SET search_path = " + wanted);
      path = wanted;
    }
  }

  /** A routine is closed at once. All other rights come last, so that a failure leaves none. */
  private static boolean isLeftToTheEnd(Words sql) {
    RightsStatement statement = RightsStatement.of(sql);
    return statement != null
        && !(sql.are(0, "REVOKE")
            && statement.isOnRoutine()
            && statement.roles().equals(List.of(AccessTable.EVERYBODY)));
  }

  private void applyRights(Connection connection) throws SQLException, ImportException {
    // Otherwise another client's write could abort the transaction.
    connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
    connection.setAutoCommit(false);
    try {
      rights.apply(connection);
      if (!options.acceptDataLoss()) {
        report.refuseLosses(file.toString());
      }
      connection.commit();
    } finally {
      // Enabling autocommit would commit what a failure has left.
      connection.rollback();
      connection.setAutoCommit(true);
    }
  }

  /** Returns what a database of PostgreSQL's kind must run for a statement of the dump. */
  private Words meant(Words sql, Audience audience, Connection connection) throws SQLException {
    if (sql.are(0, "CREATE", "SCHEMA", "IF", "NOT", "EXISTS") && sql.size() == 6) {
      // The source has a second name for public, which no statement gives any more.
      return Words.of(
          "CREATE VIEW %s AS SELECT %s AS name"
              .formatted(SchemaNameView.NAME, Words.string(sql.unquoted(5))));
    } else if (frame.format() > 1) {
      return sql;
    }
    String keyed = ImpliedKey.declare(sql.sql());
    if (audience == Audience.LOCKSTEP_WITHOUT_DIALECT) {
      return Words.of(SqliteMeaning.of(keyed, connection));
    } else if (sql.are(0, "CREATE", "VIEW") && MergedStars.count(keyed) > 0) {
      report.changed(UNKNOWN_ORDER, sql.text(2, sql.afterName(2)));
    }
    return Words.of(keyed);
  }

  static void execute(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.setEscapeProcessing(false);
      UtcKeys.execute(statement, sql);
    }
  }
}
