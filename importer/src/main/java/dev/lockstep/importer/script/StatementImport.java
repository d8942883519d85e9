package dev.lockstep.importer.script;

import dev.lockstep.importer.api.DumpDialect;
import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.api.ImportOptions;
import dev.lockstep.importer.api.Progress;
import dev.lockstep.importer.api.ScriptOptions;
import dev.lockstep.importer.api.SourcePosition;
import dev.lockstep.importer.core.FirstColumn;
import dev.lockstep.importer.core.Import;
import dev.lockstep.importer.core.ImportBatch;
import dev.lockstep.importer.core.ImportReport;
import dev.lockstep.importer.core.StatementSource;
import dev.lockstep.importer.dialect.DialectDetector;
import dev.lockstep.importer.dumpformat.GuardSettings;
import dev.lockstep.importer.foreign.ForeignDump;
import dev.lockstep.importer.meaning.SqliteMeaning;
import dev.lockstep.importer.meaning.UtcKeys;
import dev.lockstep.importer.postgres.PostgresImport;
import dev.lockstep.importer.rights.ReplacedObjects;
import dev.lockstep.importer.rights.TargetRights;
import dev.lockstep.importer.shared.Counter;
import dev.lockstep.importer.shared.TargetSettings;
import dev.lockstep.importer.sqlite.DanglingRows;
import dev.lockstep.importer.sqlite.DatabaseCopy;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Imports an SQL file. A file that only creates and fills new tables is imported atomically. Other
 * files run statement by statement, ignoring BEGIN and COMMIT, because a whole transaction could
 * exceed the maximum size of a Raft log entry.
 */
public final class StatementImport implements Import {
  private static final int FLAGS = Pattern.CASE_INSENSITIVE | Pattern.DOTALL;

  /**
   * Matches the statements to skip: transaction control, planner statistics, and the reset of all
   * AUTOINCREMENT counters.
   */
  private static final Pattern SKIPPED =
      Pattern.compile(
          "(?:BEGIN|COMMIT|END|ROLLBACK|ABORT)\\b[A-Z ]*"
              + "|ANALYZE\\s+[\"']?sqlite_(?:schema|master)[\"']?"
              + "|(?:INSERT\\s+INTO|DELETE\\s+FROM|CREATE\\s+TABLE)\\s+[\"'`]?sqlite_stat.*"
              + "|DELETE\\s+FROM\\s+[\"'`]?sqlite_sequence[\"'`]?",
          FLAGS);

  private static final Pattern COUNTER =
      Pattern.compile(
          "INSERT\\s+INTO\\s+[\"'`]?sqlite_sequence\\b.*?\\bVALUES\\s*"
              + "\\(\\s*'((?:[^']|'')*+)'\\s*,\\s*(\\d+)\\s*\\)",
          FLAGS);

  private static final Pattern DEFINITION = Pattern.compile("(?:CREATE|ALTER|DROP)\\b", FLAGS);

  private static final Pattern FOREIGN_KEYS = Pattern.compile("PRAGMA\\s+foreign_keys\\b.*", FLAGS);

  /** The statements that are sent in batches. All others are executed one by one. */
  private static final Set<String> TOGETHER = Set.of("INSERT", "REPLACE", "UPDATE", "DELETE");

  private static final int HEAD_CHARS = 100;

  static final String DIALECT_ADVICE =
      "; if the file was written for another database, use --dialect postgresql or --dialect mysql";

  private static final String STANDARD_MODE_ADVICE =
      "\n"
          + "The database is of SQLite's kind. For decimals, dates and types as in PostgreSQL,"
          + " import into a database of PostgreSQL's kind, which new ones are by default.";

  private final Path file;
  private final ImportOptions options;
  private final ScriptOptions script;

  private final ImportReport report = new ImportReport();

  /** Whether the file has switched foreign keys off. */
  private boolean foreignKeysAreOff;

  public StatementImport(Path file, ImportOptions options, ScriptOptions script) {
    this.file = file;
    this.options = options;
    this.script = script;
  }

  @Override
  public String run(Connection connection, Progress progress)
      throws IOException, SQLException, ImportException {
    DumpDialect dialect =
        script.dialect() == null ? DialectDetector.detect(file) : script.dialect();
    Charset charset = options.charset();
    if (dialect == DumpDialect.sqlite) {
      return run(new DumpFile(file, charset, null), connection, progress) + report.text();
    }
    boolean isPostgres = dialect == DumpDialect.postgresql;
    if (isPostgres && TargetSettings.of(connection).isStandardMode()) {
      return new PostgresImport(file, options, script, connection, progress, report).run()
          + report.text()
          + report.verdict();
    }
    try (ForeignDump foreign = new ForeignDump(file, charset, dialect, connection, report)) {
      foreign.readSchema(script.largeObjectColumns(), progress);
      if (script.isStrict() && foreign.hasViews()) {
        throw new ImportException("--strict cannot try views in a database of SQLite's kind");
      }
      return run(new DumpFile(file, charset, foreign), connection, progress)
          + foreign.finish()
          + report.text()
          + (isPostgres ? STANDARD_MODE_ADVICE : "")
          + report.verdict();
    } catch (ImportException e) {
      boolean hasBytes =
          dialect == DumpDialect.mysql && e.getCause() instanceof CharacterCodingException;
      throw hasBytes
          ? new ImportException(
              e.getMessage() + ". If these are blobs, dump them with 'mysqldump --hex-blob'", e)
          : e;
    }
  }

  private String run(DumpFile dump, Connection connection, Progress progress)
      throws IOException, SQLException, ImportException {
    DumpPlan plan = DumpPlan.of(dump, script.fromLine(), DatabaseCopy.present(connection));
    if (!options.acceptDataLoss()) {
      report.refuseLosses(file.toString());
    }
    if (script.isStrict()) {
      report.refuseOmissions(file.toString());
    }
    // New tables are normally built in a temporary local SQLite database and then copied. That
    // database lacks the standard SQL mode, so if the target uses that mode, the target must
    // evaluate the expressions and CHECK constraints.
    boolean isStandardMode = TargetSettings.of(connection).isStandardMode();
    if (plan.isNew() && !(isStandardMode && plan.computesRows())) {
      try (ScratchDatabase scratch = new ScratchDatabase()) {
        scratch.setPragma("ignore_check_constraints = " + isStandardMode);
        if (isRead(scratch, dump, plan, progress)) {
          return new DatabaseCopy(scratch.connection(), file.toString(), options, report)
              .into(connection, GuardSettings.UPGRADED, progress);
        }
      }
    }
    String done = execute(dump, connection, progress);
    return foreignKeysAreOff ? done + dangling(connection, plan.changed()) : done;
  }

  /**
   * Executes the SQL file in a temporary local database.
   *
   * @return true on success; false if the file uses a table that exists only in the target
   *     database, for example in a trigger
   */
  private boolean isRead(ScratchDatabase scratch, DumpFile dump, DumpPlan plan, Progress progress)
      throws IOException, SQLException, ImportException {
    if (plan.needsForeignKeys()) {
      scratch.setPragma("foreign_keys = ON");
    }
    try {
      scratch.read(dump, script.fromLine(), progress);
      return true;
    } catch (ImportException e) {
      String missing = ScratchDatabase.missingTable(e);
      if (missing == null || !plan.isPresent(missing)) {
        throw e;
      }
      return false;
    }
  }

  private String execute(DumpFile source, Connection connection, Progress progress)
      throws IOException, SQLException, ImportException {
    ImportBatch batch = new ImportBatch("statements", ImportBatch.After.GOES_ON);
    long size = Files.size(file);
    boolean isStandardMode = TargetSettings.of(connection).isStandardMode();
    TargetRights target = TargetRights.of(connection);
    ReplacedObjects replaced = new ReplacedObjects(target, connection, report);
    try (StatementSource dump = source.open();
        Statement statement = connection.createStatement()) {
      statement.setEscapeProcessing(false);
      for (String sql = dump.next(); sql != null; sql = dump.next()) {
        if (FOREIGN_KEYS.matcher(sql).matches()) {
          batch.send();
          statement.execute(sql);
          foreignKeysAreOff |= isOff(connection);
        } else if (dump.place().line() >= script.fromLine()) {
          for (String one : translated(sql)) {
            execute(one, dump.place(), statement, batch, isStandardMode);
            if (target.listed().hasOwners() && DEFINITION.matcher(one).lookingAt()) {
              replaced.update();
            }
          }
        }
        if (batch.isSent()) {
          progress.at(file.getFileName().toString(), dump.chars(), size);
        }
      }
      batch.send();
    }
    return batch.done() + " statements were executed";
  }

  /**
   * Adapts one statement of a sqlite3 dump to a database that may already have tables. An INSERT
   * into {@code sqlite_sequence} becomes statements that never lower the AUTOINCREMENT counter. A
   * statement to skip, such as BEGIN, yields an empty list. Other statements are returned
   * unchanged.
   */
  private static List<String> translated(String sql) {
    if (SKIPPED.matcher(sql).matches()) {
      return List.of();
    }
    Matcher counter = COUNTER.matcher(sql);
    return counter.matches()
        ? new Counter(counter.group(1).replace("''", "'"), Long.parseLong(counter.group(2)))
            .statements()
        : List.of(sql);
  }

  private static void execute(
      String sql,
      SourcePosition place,
      Statement statement,
      ImportBatch batch,
      boolean isStandardMode)
      throws SQLException, ImportException {
    String head = sql.substring(0, Math.min(HEAD_CHARS, sql.length())).toUpperCase(Locale.ROOT);
    boolean isBatched = TOGETHER.contains(head.split("\\s", 2)[0]);
    String meant;
    try {
      meant = isStandardMode ? SqliteMeaning.of(sql, statement.getConnection()) : sql;
    } catch (SQLException e) {
      batch.send();
      throw batch.failed(place, e);
    }
    if (isBatched) {
      statement.addBatch(meant);
      batch.added(statement, place, meant.length());
      return;
    }
    batch.send();
    try {
      UtcKeys.execute(statement, meant);
    } catch (SQLException e) {
      throw batch.failed(place, e);
    }
    batch.executed(place);
  }

  private static boolean isOff(Connection connection) throws SQLException {
    return FirstColumn.of(connection, "PRAGMA foreign_keys").equals(List.of("0"));
  }

  /**
   * Describes violations of foreign keys from or to the changed tables. Returns an empty string if
   * there are no violations.
   */
  private static String dangling(Connection connection, Set<String> changed) throws SQLException {
    List<String> dangling = DanglingRows.around(connection, changed);
    return dangling.isEmpty() ? "" : "\nNow " + String.join("\n", dangling);
  }
}
