package dev.lockstep.sql.runtime.index;

import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.index.BuildProgress.Phase;
import dev.lockstep.sql.runtime.inverted.InvertedIndex;
import dev.lockstep.sql.runtime.stored.InternalTables;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The indexes that are being built in steps. A build only prepares an ordinary CREATE INDEX, which
 * then {@linkplain #adopt adopts} its work. So a build may be <em>retired</em> whenever it is in
 * doubt: the statement then builds the index itself.
 *
 * <p>All state is in the database and its TEMP schema, and rolls back with the transaction.
 * Confined to the writer's thread.
 */
public final class IndexBuilds {
  /** The table of builds. It exists only while there is one. */
  public static final String TABLE = InternalTables.PREFIX + "build";

  /** Retires all builds of a file to which no connection has added triggers. */
  public static final String RETIRE_ALL = "UPDATE " + TABLE + " SET statement = NULL";

  private static final String CREATE_TABLE =
      "CREATE TABLE IF NOT EXISTS "
          + TABLE
          + " (id INTEGER PRIMARY KEY, statement TEXT, table_definition TEXT, first_rowid INTEGER,"
          + " next_rowid INTEGER, last_rowid INTEGER, may_replace INTEGER) WITHOUT ROWID";

  private static final String USERS_DEFINITIONS =
      "SELECT sql FROM main.sqlite_schema WHERE name NOT GLOB 'sqlite_*'";

  /**
   * A row of {@link #TABLE}.
   *
   * @param statement the CREATE INDEX; null once the build is retired
   * @param next the next rowid to copy; null if all are copied
   * @param mayReplace whether REPLACE may have deleted rows of the table during the build
   */
  private record Build(
      long id,
      String statement,
      String tableDefinition,
      Long first,
      Long next,
      Long last,
      boolean mayReplace) {}

  private final SqliteWriter writer;
  private final Queries queries;

  /** Caches the layouts of running builds, by their statement and their table's definition. */
  private final Map<List<String>, IndexLayout> layouts = new HashMap<>();

  /** False if the database has had no build since it was opened, which spares writes a query. */
  private boolean mayHaveBuilds;

  private IndexBuilds(SqliteWriter writer) {
    this.writer = writer;
    this.queries = new Queries(writer.connection());
  }

  /** Installs the triggers of the running builds on a newly opened connection. */
  public static IndexBuilds install(SqliteWriter writer) throws SQLException {
    IndexBuilds builds = new IndexBuilds(writer);
    builds.mayHaveBuilds = !read(builds.queries).isEmpty();
    for (Build build : builds.running()) {
      new BuildTables(writer, build.id()).watch(builds.layoutOf(build));
    }
    return builds;
  }

  /** Returns the statement of each build by its id; an empty one for a retired build. */
  public static Map<Long, String> list(Connection connection) throws SQLException {
    Map<Long, String> statements = new HashMap<>();
    for (Build build : read(new Queries(connection))) {
      statements.put(build.id(), build.statement() == null ? "" : build.statement());
    }
    return statements;
  }

  /** Whether the statement is a CREATE INDEX. */
  public static boolean createsIndex(String sql) {
    Words words = Words.of(sql);
    return words.are(0, "CREATE", "INDEX") || words.are(0, "CREATE", "UNIQUE", "INDEX");
  }

  /** Returns the stored name of the index that a statement creates. */
  public static String nameIn(String createIndex) {
    Words words = Words.of(createIndex);
    int on = IntStream.range(1, words.size()).filter(i -> words.are(i, "ON")).min().orElseThrow();
    return words.unquoted(on - 1);
  }

  /**
   * Starts a build for a CREATE INDEX, unless it has one. Changes the schema.
   *
   * @param idMin the least id for a new build
   */
  public BuildProgress start(String createIndex, long idMin) throws SQLException {
    for (Build build : running()) {
      if (build.statement().equals(createIndex)) {
        return copying(build);
      }
    }
    IndexLayout layout = IndexLayout.of(createIndex, writer.connection());
    if (layout == null || isTaken(layout.name())) {
      return BuildProgress.of(layout == null ? Phase.IMPOSSIBLE : Phase.READY);
    }
    mayHaveBuilds = true;
    writer.createInternalTable(CREATE_TABLE);
    long id = Math.max(idMin, queries.number("SELECT ifnull(max(id), 0) + 1 FROM " + TABLE));
    BuildTables tables = new BuildTables(writer, id);
    tables.create(layout);
    tables.watch(layout);
    ShadowRows rows = new ShadowRows(tables, layout);
    queries.execute(
        "INSERT INTO " + TABLE + " VALUES (?1, ?2, ?3, ?4, ?4, ?5, ?6)",
        id,
        createIndex,
        layout.tableDefinition(),
        rows.rowid("min"),
        rows.rowid("max"),
        queries.rows(USERS_DEFINITIONS).stream().anyMatch(row -> replaces(row[0])));
    return copying(find(id));
  }

  /** Copies rows of the table or, after the last one, rows that have changed. */
  public BuildProgress advance(long id, int rowsMax) throws SQLException {
    Build build = find(id);
    if (build == null || build.statement() == null) {
      return BuildProgress.of(Phase.GONE);
    }
    ShadowRows rows = new ShadowRows(new BuildTables(writer, id), layoutOf(build));
    if (build.next() == null) {
      long backlog = rows.catchUp(rowsMax);
      return new BuildProgress(id, backlog == 0 ? Phase.READY : Phase.CATCHING_UP, 100, backlog);
    }
    long end = rows.copy(build.next(), build.last(), rowsMax);
    queries.execute(
        "UPDATE " + TABLE + " SET next_rowid = ? WHERE id = ?",
        end == build.last() ? null : end + 1,
        id);
    return copying(find(id));
  }

  private static BuildProgress copying(Build build) {
    double share =
        build.next() == null
            ? 1
            : ((double) build.next() - build.first()) / (1.0 + build.last() - build.first());
    return new BuildProgress(build.id(), Phase.COPYING, (long) (100 * share), 0);
  }

  /**
   * Carries out a definition if it is a CREATE INDEX whose build has copied all rows. Of an
   * inverted index, it only puts the postings in place.
   *
   * @return false if the caller must run the definition
   */
  public boolean adopt(String definition) throws SQLException {
    for (Build build : running()) {
      if (build.statement().equals(definition) && build.next() == null) {
        IndexLayout layout = layoutOf(build);
        if (isTaken(layout.name())) {
          return false;
        }
        BuildTables tables = new BuildTables(writer, build.id());
        ShadowRows rows = new ShadowRows(tables, layout);
        rows.catchUp(Long.MAX_VALUE);
        InvertedIndex inverted = layout.inverted();
        if (inverted != null) {
          retire(build.id());
          if (!new Postings(writer, inverted.postings()).exists()) {
            tables.postings().renameTo(inverted.postings());
          }
          return false;
        }
        if (build.mayReplace()) {
          rows.deleteReplaced();
        }
        retire(build.id());
        tables.handOver(layout);
        return true;
      }
    }
    return false;
  }

  /** Retires a build, and removes it unless its shadow has more rows. Changes the schema. */
  public BuildProgress remove(long id, int rowsMax) throws SQLException {
    if (find(id) == null) {
      return BuildProgress.of(Phase.GONE);
    }
    BuildTables tables = new BuildTables(writer, id);
    retire(id);
    tables.dropIndex();
    if (idAfter(tables, rowsMax) != null) {
      return BuildProgress.of(Phase.RETIRED);
    }
    tables.drop();
    queries.execute("DELETE FROM " + TABLE + " WHERE id = ?", id);
    if (read(queries).isEmpty()) {
      BuildTables.drop(writer, TABLE);
    }
    return BuildProgress.of(Phase.GONE);
  }

  /** Deletes rows of a retired build's shadow. Returns READY if {@link #remove} can do the rest. */
  public BuildProgress trim(long id, int rowsMax) throws SQLException {
    Build build = find(id);
    BuildTables tables = new BuildTables(writer, id);
    Long end = build == null || build.statement() != null ? null : idAfter(tables, rowsMax);
    if (end == null) {
      return BuildProgress.of(Phase.READY);
    }
    queries.execute("DELETE FROM " + tables.shadow() + " WHERE id < ?", end);
    return BuildProgress.of(Phase.RETIRED);
  }

  private Long idAfter(BuildTables tables, int rows) throws SQLException {
    return queries.number(
        "SELECT id FROM " + tables.shadow() + " ORDER BY id LIMIT 1 OFFSET ?", rows);
  }

  /** Call before each statement that may change rows. */
  public void beforeWrite(String sql) throws SQLException {
    if (mayHaveBuilds && replaces(sql) && running().stream().anyMatch(b -> !b.mayReplace())) {
      queries.execute("UPDATE " + TABLE + " SET may_replace = TRUE");
    }
  }

  /** Retires the builds whose table a definition may alter, drop or exchange for another one. */
  public void beforeDefinition(String sql) throws SQLException {
    for (Build build : running()) {
      Words words = Words.of(sql);
      boolean mayChangeTables =
          words.are(0, "ALTER", "TABLE")
              || words.are(0, "DROP", "TABLE")
              || (words.are(0, "UPDATE") && mentions(words, "sqlite_schema"));
      if (mayChangeTables && mentions(words, layoutOf(build).table())) {
        retire(build.id());
      }
    }
  }

  /** Retires the builds whose table has changed by a definition that does not name it. */
  public void afterDefinition() throws SQLException {
    String present = "SELECT 1 FROM main.sqlite_schema WHERE type = 'table' AND sql = ?";
    for (Build build : running()) {
      if (queries.text(present, build.tableDefinition()) == null) {
        retire(build.id());
      }
    }
  }

  /** Retires all builds, because VACUUM may have given rows other rowids. */
  public void afterVacuum() throws SQLException {
    for (Build build : all()) {
      retire(build.id());
    }
  }

  private void retire(long id) throws SQLException {
    queries.execute(RETIRE_ALL + " WHERE id = ?", id);
    new BuildTables(writer, id).stopWatching();
    layouts.clear();
  }

  private static boolean mentions(Words words, String name) {
    return IntStream.range(0, words.size()).anyMatch(i -> SqlNames.same(name, words.unquoted(i)));
  }

  /** Whether a text has the keyword REPLACE, as opposed to the function. */
  private static boolean replaces(String sql) {
    if (!SqlNames.lower(sql).contains("replace")) {
      return false;
    }
    Words words = Words.of(sql);
    return IntStream.range(0, words.size())
        .anyMatch(i -> words.are(i, "REPLACE") && !words.isSymbol(i + 1, '('));
  }

  private boolean isTaken(String name) throws SQLException {
    return queries.text(
            "SELECT 1 FROM main.sqlite_schema WHERE type <> 'trigger' AND name = ? COLLATE NOCASE",
            name)
        != null;
  }

  private IndexLayout layoutOf(Build build) throws SQLException {
    List<String> key = List.of(build.statement(), build.tableDefinition());
    IndexLayout layout = layouts.get(key);
    if (layout == null) {
      layout = IndexLayout.of(build.statement(), build.tableDefinition());
      layouts.put(key, layout);
    }
    return layout;
  }

  private Build find(long id) throws SQLException {
    return all().stream().filter(build -> build.id() == id).findFirst().orElse(null);
  }

  private List<Build> running() throws SQLException {
    return all().stream().filter(build -> build.statement() != null).toList();
  }

  private List<Build> all() throws SQLException {
    return mayHaveBuilds ? read(queries) : List.of();
  }

  private static List<Build> read(Queries queries) throws SQLException {
    List<Build> builds = new ArrayList<>();
    if (queries.text("SELECT 1 FROM temp.pragma_table_info(?)", TABLE) != null) {
      for (String[] row : queries.rows("SELECT * FROM " + TABLE + " ORDER BY id")) {
        builds.add(
            new Build(
                Long.parseLong(row[0]),
                row[1],
                row[2],
                number(row[3]),
                number(row[4]),
                number(row[5]),
                row[6].equals("1")));
      }
    }
    return builds;
  }

  private static Long number(String text) {
    return text == null ? null : Long.valueOf(text);
  }
}
