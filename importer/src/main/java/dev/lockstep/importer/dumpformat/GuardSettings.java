package dev.lockstep.importer.dumpformat;

import static dev.lockstep.sql.runtime.stored.DatabaseSettings.DEFAULT_ISOLATION;
import static dev.lockstep.sql.runtime.stored.DatabaseSettings.SERIALIZABLE;
import static dev.lockstep.sql.runtime.stored.DatabaseSettings.TIMESTAMPS;
import static dev.lockstep.sql.runtime.stored.DatabaseSettings.UTC;

import dev.lockstep.importer.core.FirstColumn;
import dev.lockstep.importer.core.ImportReport;
import dev.lockstep.sql.runtime.stored.DatabaseSettings;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The two settings that protect the programs and the data of an upgraded database of PostgreSQL's
 * kind. They go where its rows go. Where a source does not name them, it counts as upgraded.
 */
public record GuardSettings(String isolation, String timestamps) {
  public static final GuardSettings UPGRADED = new GuardSettings(null, null);

  private static final String FORMAT_NOT_AGREED = "55000";
  private static final String OF_TABLES = " WHERE t.type = 'table' AND t.name NOT GLOB 'sqlite_*'";

  public GuardSettings {
    isolation = Objects.requireNonNullElse(isolation, SERIALIZABLE);
    timestamps = Objects.requireNonNullElse(timestamps, UTC);
  }

  /** Returns the settings that a database had when the connection was opened. */
  public static GuardSettings of(Connection database) throws SQLException {
    return new GuardSettings(
        database.getClientInfo(DEFAULT_ISOLATION), database.getClientInfo(TIMESTAMPS));
  }

  /** Returns the settings of a backup. A plain one has them in its manifest, not in its file. */
  public static GuardSettings ofBackup(Connection file, Map<String, String> manifest)
      throws SQLException {
    Map<String, String> values = new HashMap<>(manifest);
    values.putAll(DatabaseSettings.read(file).values());
    return new GuardSettings(values.get(DEFAULT_ISOLATION), values.get(TIMESTAMPS));
  }

  /** Returns the statements that stand for these settings in a dump. */
  public List<String> statements() {
    return List.of(statement(DEFAULT_ISOLATION, isolation), statement(TIMESTAMPS, timestamps));
  }

  private static String statement(String name, String value) {
    return "ALTER DATABASE SET " + name + " = " + Words.string(value);
  }

  /** Returns these settings after one of the {@link #statements}, or null for any other. */
  public GuardSettings after(Words sql) {
    if (sql.size() == 6 && sql.are(0, "ALTER", "DATABASE", "SET", DEFAULT_ISOLATION)) {
      return new GuardSettings(sql.unquoted(5), timestamps);
    } else if (sql.size() == 6 && sql.are(0, "ALTER", "DATABASE", "SET", TIMESTAMPS)) {
      return new GuardSettings(isolation, sql.unquoted(5));
    }
    return null;
  }

  public static boolean isEmpty(Connection database) throws SQLException {
    return FirstColumn.of(database, "SELECT 1 FROM sqlite_schema AS t" + OF_TABLES + " LIMIT 1")
        .isEmpty();
  }

  /**
   * Gives these settings to the target of an import, once that has the tables. A database that had
   * tables before keeps its own, since other programs rely on them.
   */
  public void giveTo(Connection target, boolean wasEmpty, ImportReport report) throws SQLException {
    GuardSettings present = of(target);
    if (!isolation.equals(present.isolation)) {
      set(DEFAULT_ISOLATION, isolation, target, wasEmpty, report);
    }
    if (!timestamps.equals(present.timestamps) && hasTimestampColumns(target)) {
      set(TIMESTAMPS, timestamps, target, wasEmpty, report);
    }
  }

  private static boolean hasTimestampColumns(Connection database) throws SQLException {
    String types = "SELECT c.type FROM sqlite_schema AS t, pragma_table_xinfo(t.name) AS c";
    return FirstColumn.of(database, types + OF_TABLES).stream()
        .anyMatch(type -> type.matches("(?is).*(?:TIMESTAMP|DATETIME|TSRANGE|TSTZRANGE).*"));
  }

  private static void set(
      String name, String value, Connection target, boolean wasEmpty, ImportReport report)
      throws SQLException {
    String outcome = "the database had tables, and has not taken these settings from the source";
    if (wasEmpty) {
      try (Statement statement = target.createStatement()) {
        statement.execute(statement(name, value));
        outcome = "the database has taken these settings from the source";
      } catch (SQLException e) {
        if (!FORMAT_NOT_AGREED.equals(e.getSQLState())) {
          throw e;
        }
        outcome =
            "the database counts as upgraded while a node runs an older version, and has not"
                + " taken these settings from the source";
      }
    }
    report.changed(outcome, name + " = " + value);
  }
}
