package dev.lockstep.flyway;

import static dev.lockstep.flyway.LockstepFlywayDatabase.quoted;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.flywaydb.core.api.logging.LogFactory;
import org.flywaydb.core.internal.jdbc.JdbcTemplate;

/**
 * The rows whose foreign key has no parent row, at one moment. They are identified by the values of
 * that key, because a rebuild can change rowids.
 */
final class Orphans {
  /** The rows of {@code child} that refer to the same missing key, which is empty if unknown. */
  record Group(String child, String parent, String key, long rows) {}

  private record ForeignKey(String child, String parent, int id) {}

  /** A row that violates a foreign key. The rowid is null in a WITHOUT ROWID table. */
  private record Violation(ForeignKey key, String rowid) {}

  /** The SQLSTATE for a foreign key that refers to columns that are not a key. */
  private static final String INVALID_FOREIGN_KEY = "42830";

  private static final String NO_TRANSACTION = "25P01";
  private static final String SAVEPOINT = "flyway_orphans";

  private static final int ROWIDS_PER_QUERY = 100_000;

  private final List<Group> groups = new ArrayList<>();
  private final Set<String> tables = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

  /** The WITHOUT ROWID tables with orphans. SQLite tells only how many these have. */
  private final Set<String> countedOnly = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

  /** The tables that SQLite cannot check, because they refer to columns that are not a key. */
  private final Set<String> unchecked = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

  /** How many orphans of each foreign key are identified. */
  private final long rowsMax;

  private Orphans(long rowsMax) {
    this.rowsMax = rowsMax;
  }

  static Orphans none() {
    return new Orphans(0);
  }

  /** Scans all tables that have foreign keys. */
  static Orphans find(JdbcTemplate jdbc) throws SQLException {
    return find(jdbc, Long.MAX_VALUE);
  }

  /** Scans again, and returns a group with rows that have become orphans, if there is one. */
  Optional<Group> findAdded(JdbcTemplate jdbc) throws SQLException {
    // Among more orphans than there were before, one must be new.
    return find(jdbc, groups.stream().mapToLong(Group::rows).sum() + 1).addedSince(this);
  }

  private static Orphans find(JdbcTemplate jdbc, long rowsMax) throws SQLException {
    Orphans orphans = new Orphans(rowsMax);
    orphans.tables.addAll(
        jdbc.queryForStringList(
            "SELECT name FROM sqlite_schema WHERE type = 'table' AND "
                + LockstepSchema.OF_THE_USER));
    if (!orphans.scan(jdbc, "")) {
      for (String table : orphans.tables) {
        if (!orphans.scan(jdbc, "(" + quoted(table) + ")")) {
          orphans.unchecked.add(table);
          LogFactory.getLog(Orphans.class)
              .warn("Cannot check " + table + " for orphans: it refers to columns that are no key");
        }
      }
    }
    return orphans;
  }

  /** Adds the orphans of one table or of all. Returns false if a foreign key is malformed. */
  private boolean scan(JdbcTemplate jdbc, String argument) throws SQLException {
    List<Violation> violations;
    // With autosave=never, the error of a malformed key would abort the migration's transaction.
    boolean hasSavepoint = setSavepoint(jdbc);
    try {
      // Unlike the table-valued function, the PRAGMA does not need an administrator.
      violations =
          jdbc.query(
              "PRAGMA foreign_key_check" + argument,
              row ->
                  new Violation(
                      new ForeignKey(row.getString(1), row.getString(3), row.getInt(4)),
                      row.getString(2)));
    } catch (SQLException e) {
      if (!INVALID_FOREIGN_KEY.equals(e.getSQLState())) {
        throw e;
      }
      if (hasSavepoint) {
        jdbc.execute("ROLLBACK TO " + SAVEPOINT);
        jdbc.execute("RELEASE " + SAVEPOINT);
      }
      return false;
    }
    if (hasSavepoint) {
      jdbc.execute("RELEASE " + SAVEPOINT);
    }
    Map<ForeignKey, List<String>> rowids = new LinkedHashMap<>();
    for (Violation violation : violations) {
      rowids.computeIfAbsent(violation.key(), key -> new ArrayList<>()).add(violation.rowid());
    }
    for (Map.Entry<ForeignKey, List<String>> entry : rowids.entrySet()) {
      add(jdbc, entry.getKey(), entry.getValue().stream().limit(rowsMax).toList());
    }
    return true;
  }

  /** Returns false outside a transaction. JDBC does not tell of one that a script has begun. */
  private static boolean setSavepoint(JdbcTemplate jdbc) throws SQLException {
    try {
      jdbc.execute("SAVEPOINT " + SAVEPOINT);
      return true;
    } catch (SQLException e) {
      if (NO_TRANSACTION.equals(e.getSQLState())) {
        return false;
      }
      throw e;
    }
  }

  private void add(JdbcTemplate jdbc, ForeignKey key, List<String> rowids) throws SQLException {
    if (rowids.get(0) == null) {
      countedOnly.add(key.child());
      groups.add(new Group(key.child(), key.parent(), "", rowids.size()));
      return;
    }
    // Without its apostrophes, a value stays the same when its column changes from text to integer.
    List<String> values =
        jdbc.query(
            "SELECT \"from\" FROM pragma_foreign_key_list(?) WHERE id = ? ORDER BY seq",
            row -> "trim(quote(" + quoted(row.getString(1)) + "), '''')",
            key.child(),
            key.id());
    String query =
        "SELECT %s, count(*) FROM %s WHERE _rowid_ IN (SELECT value FROM json_each(?)) GROUP BY 1"
            .formatted(String.join(" || ', ' || ", values), "main." + quoted(key.child()));
    for (int from = 0; from < rowids.size(); from += ROWIDS_PER_QUERY) {
      List<String> part = rowids.subList(from, Math.min(from + ROWIDS_PER_QUERY, rowids.size()));
      groups.addAll(
          jdbc.query(
              query,
              row -> new Group(key.child(), key.parent(), row.getString(1), row.getLong(2)),
              "[" + String.join(",", part) + "]"));
    }
  }

  private Optional<Group> addedSince(Orphans earlier) {
    Map<List<String>, Long> tolerated = new HashMap<>();
    for (Group group : earlier.groups) {
      tolerated.merge(identity(group, earlier), group.rows(), Long::sum);
    }
    for (Group group : groups) {
      if (!earlier.unchecked.contains(group.child())
          && tolerated.merge(identity(group, earlier), -group.rows(), Long::sum) < 0) {
        return Optional.of(group);
      }
    }
    return Optional.empty();
  }

  /** Returns the parts of a group that can be compared between both moments. */
  private List<String> identity(Group group, Orphans earlier) {
    boolean keyUnknown =
        countedOnly.contains(group.child()) || earlier.countedOnly.contains(group.child());
    return List.of(
        lastingName(group.child(), earlier),
        lastingName(group.parent(), earlier),
        keyUnknown ? "" : group.key());
  }

  /** Returns the table's name, or an empty text if the table may have been renamed. */
  private String lastingName(String table, Orphans earlier) {
    return tables.contains(table) && earlier.tables.contains(table)
        ? table.toLowerCase(Locale.ROOT)
        : "";
  }
}
