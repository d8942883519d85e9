package dev.lockstep.sql.runtime.connection;

import dev.lockstep.sql.facts.bytecode.RowidProgram;
import dev.lockstep.sql.facts.bytecode.RowidRisk;
import dev.lockstep.sql.facts.bytecode.SimpleStatements;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Detects statements that assign the maximum rowid. Once a table holds that rowid, SQLite picks new
 * rowids at random, so replicas would diverge; with AUTOINCREMENT, SQLite instead reports an error
 * indistinguishable from a full disk. Confined to the writer's thread.
 */
public final class GreatestRowid {
  /** The largest rowid that SQLite allows. */
  public static final long VALUE = Long.MAX_VALUE;

  /**
   * Half of the maximum rowid. While a table's rowids are at most this value, no single statement
   * can insert enough rows to count up to the maximum.
   */
  public static final long FAR_FROM_IT = VALUE >> 1;

  private static final int KNOWN_TEXTS_MAX = 512;
  private static final String WATCH = "lockstep_greatest_rowid_";
  private static final String WATCHED = "lockstep: greatest rowid in ";
  private static final List<String> SHADOW_ENDINGS = List.of("_content", "_docsize", "_rowid");

  private final SqliteWriter writer;
  private final Map<String, Optional<RowidRisk.Place>> places = new HashMap<>();
  private List<RowidRisk.Place> shadows;
  private Boolean plainSchema;
  private int watches;

  /**
   * Whether foreign keys were enforced when the cached {@link RowidRisk}s were computed. Foreign
   * key actions change rows, so the cache is valid only for that setting.
   */
  private boolean foreignKeys = true;

  private final Map<String, RowidRisk> known =
      new LinkedHashMap<>(64, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, RowidRisk> eldest) {
          return size() > KNOWN_TEXTS_MAX;
        }
      };

  public GreatestRowid(SqliteWriter writer) {
    this.writer = writer;
  }

  /** Clears the caches. Must be called whenever the schema may have changed. */
  public void schemaMayHaveChanged() {
    known.clear();
    places.clear();
    shadows = null;
    plainSchema = null;
  }

  /**
   * Determines whether, and in which tables, an INSERT, UPDATE or DELETE could assign the maximum
   * rowid. The result is cached. A statement that does not compile is reported as safe.
   */
  public RowidRisk of(String sql) throws SQLException {
    if (foreignKeys != writer.enforcesForeignKeys()) {
      foreignKeys = !foreignKeys;
      known.clear();
    }
    RowidRisk risk = known.get(sql);
    if (risk == null) {
      risk = ofPlain(sql);
      known.put(sql, risk);
    } else if (!risk.analyzed() && !risk.places().isEmpty()) {
      // The cached risk is only a rough estimate from the SQL string. Now that the statement runs a
      // second time, analysing its bytecode is worth the cost.
      risk = analyze(sql);
      known.put(sql, risk);
    }
    return risk;
  }

  /**
   * Estimates whether the statement could assign the maximum rowid. For a simple INSERT or UPDATE,
   * looks only at the SQL string, because analysing the bytecode would cost more than running the
   * statement.
   */
  private RowidRisk ofPlain(String sql) throws SQLException {
    if (plainSchema == null) {
      plainSchema = isPlainSchema();
    }
    if (!plainSchema) {
      return analyze(sql);
    }
    if (SimpleStatements.insertsOneRow(sql)) {
      return RowidRisk.OF_ONE_ROW;
    }
    String table = SimpleStatements.updatedTable(sql);
    Optional<RowidRisk.Place> place = table == null ? Optional.empty() : place(table);
    return place.isEmpty() ? analyze(sql) : RowidRisk.ofUpdate(place.get());
  }

  /**
   * Checks whether the executed statement left a row with the largest possible rowid. Returns the
   * name of that row's table, or null if there is no such row.
   */
  public String holder(String sql, RowidRisk risk) throws SQLException {
    RowidRisk analyzed = risk;
    if (!risk.analyzed() && risk.places().isEmpty()) {
      analyzed = analyze(sql);
      known.put(sql, analyzed);
    }
    for (RowidRisk.Place place : analyzed.places()) {
      PreparedStatement statement =
          writer.prepare(
              "SELECT 1 FROM main." + place.quoted() + " WHERE " + place.rowid() + " = " + VALUE);
      try (ResultSet row = statement.executeQuery()) {
        if (row.next()) {
          return place.shown();
        }
      }
    }
    return null;
  }

  /**
   * Returns whether the statement must run with temporary triggers that detect the maximum rowid.
   * They are needed if, given the current rows, the statement could reach that rowid, after which
   * SQLite picks rowids at random. Call before the statement runs or after it is rolled back.
   */
  public boolean needsWatch(RowidRisk risk) throws SQLException {
    if (!risk.isDoubtful() || risk.chosen()) {
      return risk.isDoubtful();
    }
    for (RowidRisk.Place place : risk.watched()) {
      PreparedStatement statement =
          writer.prepare("SELECT max(" + place.rowid() + ") FROM main." + place.quoted());
      try (ResultSet row = statement.executeQuery()) {
        if (row.next() && row.getLong(1) > FAR_FROM_IT) {
          return true;
        }
      }
    }
    return false;
  }

  /**
   * Creates temporary triggers that fail a statement as soon as it assigns the rowid {@code
   * Long.MAX_VALUE}, after which SQLite would pick rowids at random. The triggers are slow, so use
   * them only if searching the table after the statement could miss such a row. {@link #endWatch}
   * must follow.
   */
  public void watch(RowidRisk risk) throws SQLException {
    try (Statement statement = writer.connection().createStatement()) {
      for (RowidRisk.Place place : risk.watched()) {
        if (place.equals(RowidRisk.Place.SEQUENCE)) {
          continue;
        }
        for (String event : List.of("INSERT", "UPDATE")) {
          statement.execute(
              ("CREATE TEMP TRIGGER %s%s AFTER %s ON main.%s WHEN new.%s = %s"
                      + " BEGIN SELECT RAISE(ABORT, '%s'); END")
                  .formatted(
                      WATCH,
                      watches,
                      event,
                      place.quoted(),
                      place.rowid(),
                      VALUE,
                      (WATCHED + place.shown()).replace("'", "''")));
          watches++;
        }
      }
    }
  }

  /** Drops the triggers of {@link #watch}, even if that call failed midway or was rolled back. */
  public void endWatch() throws SQLException {
    try (Statement statement = writer.connection().createStatement()) {
      while (watches > 0) {
        statement.execute("DROP TRIGGER IF EXISTS temp." + WATCH + (watches - 1));
        watches--;
      }
    }
  }

  /**
   * Returns the table named in a "maximum rowid assigned" error, which the triggers created by
   * {@link #watch} raise. Returns null for any other error.
   */
  public static String seenIn(SQLException failure) {
    String message = SqlErrors.classify(failure).error().message();
    return message.startsWith(WATCHED) ? message.substring(WATCHED.length()) : null;
  }

  /**
   * Whether the schema is free of triggers, REPLACE clauses, virtual tables and foreign key
   * actions.
   */
  private boolean isPlainSchema() throws SQLException {
    return query(
            "SELECT 1 FROM sqlite_schema WHERE type = 'trigger' OR sql LIKE '%replace%'"
                + " OR sql LIKE '%virtual%' OR sql LIKE '%cascade%'"
                + " OR sql LIKE '%references%set%' LIMIT 1")
        .isEmpty();
  }

  private RowidRisk analyze(String sql) throws SQLException {
    RowidProgram program = explainIfPossible(sql);
    if (program == null) {
      return RowidRisk.NONE;
    }
    List<RowidRisk.Place> found = new ArrayList<>();
    List<RowidRisk.Place> watched = new ArrayList<>();
    boolean keeps = true;
    boolean chosen = false;
    boolean fills = false;
    for (RowidProgram.Target target : program.targets()) {
      Optional<RowidRisk.Place> place = place(target.name());
      if (place.isEmpty()) {
        continue;
      }
      found.add(place.get());
      keeps &= !target.removes();
      if (target.picksAfterPut()) {
        watched.add(place.get());
        chosen |= target.chosen();
        fills |= target.autoincrement();
      }
    }
    if (fills) {
      watched.add(RowidRisk.Place.SEQUENCE);
    }
    if (program.writesVirtualTable()) {
      found.addAll(shadows());
      keeps = false;
    }
    // Sort, so that the table named in an error does not depend on the file layout.
    found.sort(Comparator.comparing(RowidRisk.Place::name));
    return found.isEmpty()
        ? RowidRisk.NONE
        : new RowidRisk(
            true,
            found,
            !program.changesRowids(),
            keeps,
            watched,
            chosen,
            fills && !program.aborts());
  }

  /** Returns the statement's analysed bytecode, or null if the statement does not compile. */
  private RowidProgram explainIfPossible(String sql) throws SQLException {
    try {
      return RowidProgram.explain(writer.connection(), sql);
    } catch (SQLException failure) {
      if (SqlErrors.classify(failure).isStatementError()) {
        return null;
      }
      throw failure;
    }
  }

  private Optional<RowidRisk.Place> place(String table) throws SQLException {
    Optional<RowidRisk.Place> place = places.get(table);
    if (place == null) {
      String name = nameInSchema(table);
      if (name.equals(RowidProgram.SEQUENCES)) {
        place = Optional.of(RowidRisk.Place.SEQUENCE);
      } else {
        place = find(name, name);
      }
      places.put(table, place);
    }
    return place;
  }

  /**
   * Returns the table name as spelled in the schema, so that an error message is the same whether
   * the name was taken from the statement's SQL or from its bytecode.
   */
  private String nameInSchema(String table) throws SQLException {
    try (PreparedStatement names =
        writer
            .connection()
            .prepareStatement(
                "SELECT name FROM sqlite_schema WHERE type = 'table' AND name = ? COLLATE"
                    + " NOCASE")) {
      names.setString(1, table);
      try (ResultSet rows = names.executeQuery()) {
        return rows.next() ? rows.getString(1) : table;
      }
    }
  }

  /**
   * Finds a column name, such as {@code rowid} or {@code oid}, by which SQL can read the table's
   * rowid. Returns empty if there is none.
   *
   * @param shown the table name to use in error messages
   */
  private Optional<RowidRisk.Place> find(String table, String shown) throws SQLException {
    List<String> names = new ArrayList<>(List.of("rowid", "_rowid_", "oid"));
    // If the table has ordinary columns called rowid, _rowid_ and oid, only its primary key column
    // can still refer to the rowid.
    try (PreparedStatement keys =
        writer
            .connection()
            .prepareStatement("SELECT name FROM pragma_table_info(?) WHERE pk = 1")) {
      keys.setString(1, table);
      try (ResultSet rows = keys.executeQuery()) {
        while (rows.next()) {
          names.add(RowidRisk.Place.quote(rows.getString(1)));
        }
      }
    }
    for (String name : names) {
      RowidRisk.Place place = new RowidRisk.Place(table, shown, name);
      if (isRowid(place)) {
        return Optional.of(place);
      }
    }
    return Optional.empty();
  }

  private boolean isRowid(RowidRisk.Place place) throws SQLException {
    String explain =
        "EXPLAIN SELECT 1 FROM main." + place.quoted() + " WHERE " + place.rowid() + " = 1";
    try (Statement statement = writer.connection().createStatement();
        ResultSet rows = statement.executeQuery(explain)) {
      while (rows.next()) {
        if (rows.getString(2).equals("SeekRowid")) {
          return true;
        }
      }
      return false;
    } catch (SQLException failure) {
      if (SqlErrors.classify(failure).isStatementError()) {
        return false;
      }
      throw failure;
    }
  }

  /**
   * Returns the internal tables in which virtual tables, such as full-text indexes, store their
   * rowids. SQLite calls them shadow tables.
   */
  private List<RowidRisk.Place> shadows() throws SQLException {
    if (shadows == null) {
      List<RowidRisk.Place> found = new ArrayList<>();
      for (String name :
          query("SELECT name FROM pragma_table_list WHERE schema = 'main' AND type = 'shadow'")) {
        for (String ending : SHADOW_ENDINGS) {
          if (name.endsWith(ending)) {
            find(name, name.substring(0, name.length() - ending.length())).ifPresent(found::add);
          }
        }
      }
      shadows = found;
    }
    return shadows;
  }

  private List<String> query(String sql) throws SQLException {
    List<String> values = new ArrayList<>();
    try (Statement statement = writer.connection().createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      while (rows.next()) {
        values.add(rows.getString(1));
      }
    }
    return values;
  }
}
