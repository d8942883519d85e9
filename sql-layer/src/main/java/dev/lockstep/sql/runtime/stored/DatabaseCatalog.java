package dev.lockstep.sql.runtime.stored;

import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.value.Coercion;
import dev.lockstep.sql.runtime.value.Collation;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The additional databases of a cluster, as an internal table of the first database lists them. The
 * first change creates the table. Immutable.
 */
public final class DatabaseCatalog {

  public static final String TABLE = InternalTables.PREFIX + "database";
  public static final DatabaseCatalog EMPTY = new DatabaseCatalog(0, List.of());

  private static final String STORE = "INSERT OR REPLACE INTO " + TABLE + " ";

  /**
   * Begins an entry's recoveries, which take the place of the upload's token once the database
   * exists. SQLite cannot add a column to an internal table, and nodes of format 4 leave this one
   * as it is.
   */
  private static final String RECOVERED = "recovered ";

  /** Begins the locale of an empty database's collation, which is in the same place. */
  private static final String LOCALE = "locale ";

  private final long version;
  private final Map<String, DatabaseEntry> byId = new LinkedHashMap<>();
  private final Map<String, DatabaseEntry> liveByName = new TreeMap<>();

  private DatabaseCatalog(long version, List<DatabaseEntry> oldestFirst) {
    this.version = version;
    oldestFirst.forEach(entry -> byId.put(entry.id(), entry));
    for (DatabaseEntry entry : byId.values()) {
      if (entry.state() != DatabaseEntry.State.DROPPED) {
        liveByName.put(entry.name(), entry);
      }
    }
  }

  /** Returns the number of changes so far. */
  public long version() {
    return version;
  }

  /** Returns the databases that are not dropped, by name. */
  public List<DatabaseEntry> live() {
    return List.copyOf(liveByName.values());
  }

  public Optional<DatabaseEntry> named(String name) {
    return Optional.ofNullable(liveByName.get(name));
  }

  /** Finds tombstones too. */
  public Optional<DatabaseEntry> withId(String id) {
    return Optional.ofNullable(byId.get(id));
  }

  public boolean isDropped(String id) {
    return byId.containsKey(id) && byId.get(id).state() == DatabaseEntry.State.DROPPED;
  }

  /** Finds the database, or the tombstone, that has or had this history. */
  public Optional<DatabaseEntry> withHistory(String history) {
    return withId(history)
        .or(() ->
            byId.values().stream()
                .filter(entry -> entry.recoveries().contains(history))
                .findFirst());
  }

  public Optional<DatabaseEntry> lastTombstone(String name) {
    return byId.values().stream()
        .filter(entry -> entry.name().equals(name) && isDropped(entry.id()))
        .reduce((older, newer) -> newer);
  }

  /** Returns the catalog as it is after a {@link #change}. */
  public DatabaseCatalog with(List<DatabaseEntry> changed) {
    return new DatabaseCatalog(
        version + 1, Stream.concat(byId.values().stream(), changed.stream()).toList());
  }

  /** Returns SQL that stores the entries. It fails unless the table still holds this catalog. */
  public String change(List<DatabaseEntry> changed) {
    String conflict =
        new InvalidValueException(
                SqlState.SYNTAX_ERROR_OR_ACCESS_RULE_VIOLATION.code(),
                "the list of databases has changed meanwhile; try again")
            .encoded();
    return STORE
        + "SELECT * FROM (VALUES "
        + changed.stream().map(this::row).collect(Collectors.joining(", "))
        + ") WHERE iif((SELECT coalesce(max(version), 0) FROM "
        + TABLE
        + ") = "
        + version
        + ", 1, lockstep_error("
        + Coercion.literal(conflict)
        + "))";
  }

  private String row(DatabaseEntry entry) {
    DatabaseEntry.Origin origin = entry.origin();
    return Stream.<Object>of(
            entry.id(),
            entry.name(),
            entry.state().name(),
            String.join(" ", entry.nodes()),
            entry.copies(),
            entry.avoided(),
            origin.founder(),
            origin.founderStart(),
            origin.pinned(),
            origin.standardMode(),
            entry.recoveries().isEmpty()
                ? (origin.collation().isIcu()
                    ? LOCALE + origin.collation().locale()
                    : origin.upload())
                : RECOVERED + String.join(" ", entry.recoveries()),
            entry.problem(),
            version + 1)
        .map(value -> value instanceof String text ? Coercion.literal(text) : value.toString())
        .collect(Collectors.joining(", ", "(", ")"));
  }

  public static boolean isChange(String sql) {
    return sql.startsWith(STORE);
  }

  /** Creates the table if it is missing. Call before a change, in the same transaction. */
  public static void createTable(InternalTables.Writer writer) throws SQLException {
    writer.createInternalTable(
        "CREATE TABLE IF NOT EXISTS "
            + TABLE
            + "(id TEXT PRIMARY KEY, name TEXT, state TEXT, nodes TEXT, copies INTEGER,"
            + " avoided TEXT, founder TEXT, founder_start TEXT, pinned INTEGER,"
            + " standard_mode INTEGER, upload TEXT, problem TEXT, version INTEGER) WITHOUT ROWID");
  }

  public static DatabaseCatalog read(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      try (ResultSet table =
          statement.executeQuery("SELECT 1 FROM sqlite_schema WHERE name = '" + TABLE + "'")) {
        if (!table.next()) {
          return EMPTY;
        }
      }
      List<DatabaseEntry> entries = new ArrayList<>();
      long version = 0;
      try (ResultSet row = statement.executeQuery("SELECT * FROM " + TABLE + " ORDER BY version")) {
        while (row.next()) {
          entries.add(entry(row));
          version = row.getLong("version");
        }
      }
      return new DatabaseCatalog(version, entries);
    }
  }

  private static DatabaseEntry entry(ResultSet row) throws SQLException {
    String upload = row.getString("upload");
    boolean recovered = upload.startsWith(RECOVERED);
    boolean hasLocale = upload.startsWith(LOCALE);
    return new DatabaseEntry(
        row.getString("id"),
        row.getString("name"),
        DatabaseEntry.State.valueOf(row.getString("state")),
        List.of(row.getString("nodes").split(" ")),
        row.getInt("copies"),
        row.getString("avoided"),
        new DatabaseEntry.Origin(
            row.getString("founder"),
            row.getString("founder_start"),
            row.getBoolean("pinned"),
            row.getBoolean("standard_mode"),
            recovered || hasLocale ? "" : upload,
            hasLocale ? new Collation(upload.substring(LOCALE.length())) : Collation.C),
        row.getString("problem"),
        recovered ? List.of(upload.substring(RECOVERED.length()).split(" ")) : List.of());
  }
}
