package dev.lockstep.flyway;

import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.util.Map;
import java.util.regex.Pattern;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.configuration.Configuration;
import org.flywaydb.core.internal.jdbc.JdbcTemplate;

/**
 * Fails a migration that leaves new orphans while foreign keys are off, and switches foreign keys
 * on again after it. Only such migrations pay for the scans that find orphans.
 */
final class ForeignKeyGuard {
  /**
   * The placeholder that switches the search for orphans off. Unlike a plug-in's own setting, a
   * placeholder can also be given in Spring Boot's properties.
   */
  private static final String CHECK_ORPHANS = "lockstep_check_orphans";

  /** Finds the PRAGMA anywhere in a text of several statements. A false match only costs a scan. */
  private static final Pattern MAY_SWITCH_OFF =
      Pattern.compile("(?i)\\bforeign_keys\\b(?!\\s*=\\s*ON\\b)");

  /** Marks Flyway's statements on its history table, which cannot make orphans. */
  private static final String HISTORY_COLUMN = "\"installed_rank\"";

  private final JdbcTemplate jdbc;
  private final boolean checksOrphans;
  private final boolean onInitially;
  private boolean onBeforeMigration;
  private boolean migrating;

  /** Whether a statement may have switched foreign keys off since the guard switched them on. */
  private boolean mayBeOff;

  /** The orphans from before foreign keys went off, or null if there is nothing to check. */
  private Orphans baseline;

  private boolean executedSinceCheck;

  /** Whether foreign keys were switched on, but stay off until the open transaction ends. */
  private boolean onPending;

  /** Whether a DELETE has run since the last check that should have had foreign keys. */
  private boolean mayHaveMissedCascade;

  ForeignKeyGuard(JdbcTemplate jdbc, boolean checksOrphans) throws SQLException {
    this.jdbc = jdbc;
    this.checksOrphans = checksOrphans;
    this.onInitially = areOn();
  }

  /** Reads the switch for the search for orphans, which is on by default. */
  static boolean checksOrphans(Configuration configuration) {
    Map<String, String> placeholders = configuration.getPlaceholders();
    // Spring Boot turns the underscores of an environment variable into dots.
    String fromEnvironment = placeholders.get(CHECK_ORPHANS.replace('_', '.'));
    String value =
        fromEnvironment == null
            ? placeholders.getOrDefault(CHECK_ORPHANS, "true")
            : fromEnvironment;
    if (!"true".equalsIgnoreCase(value) && !"false".equalsIgnoreCase(value)) {
      throw new FlywayException(
          "The placeholder " + CHECK_ORPHANS + " must be true or false, not '" + value + "'");
    }
    return Boolean.parseBoolean(value);
  }

  boolean isOnPending() {
    return onPending;
  }

  void beforeMigration() throws SQLException {
    boolean on = areOn();
    onBeforeMigration = on || onPending;
    if (on) {
      baseline = null;
    } else if (baseline == null) {
      baseline = findOrphans();
    }
    migrating = true;
  }

  /** Restores the setting. It stays off if the application or a callback has chosen that. */
  void afterMigration() throws SQLException {
    migrating = false;
    executedSinceCheck = false;
    if (baseline != null && onBeforeMigration) {
      jdbc.execute("PRAGMA foreign_keys = ON");
      mayBeOff = false;
      onPending = !areOn();
    }
  }

  void beforeStatement(StatementKind kind, String sql) throws SQLException {
    if (MAY_SWITCH_OFF.matcher(sql).find()) {
      mayBeOff = true;
      if (migrating && baseline == null) {
        baseline = findOrphans();
      }
    }
    if (mayHaveMissedCascade && kind == StatementKind.INSERT) {
      // The INSERT could bring a deleted key back, and so hide that its children have stayed.
      check();
    }
    executedSinceCheck |= migrating || !sql.contains(HISTORY_COLUMN);
  }

  void afterStatement(StatementKind kind) throws SQLException {
    switch (kind) {
      case FOREIGN_KEYS_ON -> onPending = !areOn();
      case FOREIGN_KEYS_OFF -> onPending = false;
      case DELETE -> mayHaveMissedCascade |= onPending;
      default -> {}
    }
  }

  void afterTransaction() {
    onPending = false;
    mayHaveMissedCascade = false;
    if (!migrating) {
      baseline = null;
    }
  }

  /** Throws 23503 if there are new orphans. */
  void check() throws SQLException {
    if (checksOrphans && baseline != null && executedSinceCheck) {
      Orphans.Group added = baseline.findAdded(jdbc).orElse(null);
      if (added != null) {
        throw new SQLIntegrityConstraintViolationException(message(added), "23503");
      }
    }
    executedSinceCheck = false;
    mayHaveMissedCascade = false;
  }

  private Orphans findOrphans() throws SQLException {
    return checksOrphans ? Orphans.find(jdbc) : Orphans.none();
  }

  private String message(Orphans.Group orphans) {
    String key = orphans.key().isEmpty() ? "a key" : "the key (" + orphans.key() + ")";
    String message =
        "FOREIGN KEY constraint failed: with foreign keys off, the migration left rows in "
            + orphans.child()
            + " that refer to "
            + key
            + " missing from "
            + orphans.parent()
            + ".";
    if (onPending) {
      message +=
          " Foreign keys stay off until the transaction ends. If a later statement must"
              + " cascade, set mixed=true, or run it in a migration of its own without group=true.";
    }
    return message + " To allow such rows, set flyway.placeholders." + CHECK_ORPHANS + "=false.";
  }

  /** Undoes a callback's OFF before the connection returns to its pool. */
  void beforeClose() throws SQLException {
    if (onInitially && mayBeOff) {
      jdbc.execute("PRAGMA foreign_keys = ON");
      if (!jdbc.getConnection().getAutoCommit()) {
        // The PRAGMA may have begun a transaction, which the pool's next user must not inherit.
        jdbc.getConnection().rollback();
      }
    }
  }

  private boolean areOn() throws SQLException {
    return jdbc.queryForBoolean("PRAGMA foreign_keys");
  }
}
