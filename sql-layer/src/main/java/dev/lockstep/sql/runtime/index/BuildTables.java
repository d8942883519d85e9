package dev.lockstep.sql.runtime.index;

import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.function.FeedFunctions;
import dev.lockstep.sql.runtime.stored.InternalTables;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Creates and removes the objects of one build.
 *
 * <p>The <em>shadow</em> has the keys and the rowid of each copied row. The index of its UNIQUE
 * constraint has exactly the entries of the new index, and includes the rowid, so it refuses no
 * row. The <em>queue</em> has the rowids of changed rows, which TEMP triggers put there. Both are
 * WITHOUT ROWID, which hides them from the update hook and from {@code last_insert_rowid()}.
 */
record BuildTables(SqliteWriter writer, long build) {
  /** The prefix of feeds' triggers, by which {@code ReplaceRule} tells them from a user's. */
  private static final String TRIGGER_PREFIX = "capture_" + InternalTables.PREFIX + "index_";

  /** A name that SQLite lets us drop, and that no user can have. */
  private static final String DROPPED = "dropped_" + InternalTables.PREFIX + "table";

  private static final List<String> EVENTS =
      List.of("INSERT new", "UPDATE old", "UPDATE new", "DELETE old");

  private static final String OF_THE_SHADOW = " WHERE type = 'index' AND tbl_name = ?";

  String shadow() {
    return InternalTables.PREFIX + "shadow_" + build;
  }

  String queue() {
    return InternalTables.QUEUE_PREFIX + build;
  }

  /** Returns the entries of an inverted index. They take the place of the shadow's. */
  Postings postings() {
    return new Postings(writer, shadow() + "_postings");
  }

  void create(IndexLayout index) throws SQLException {
    String sortKeys =
        IntStream.range(0, index.keys().size())
            .mapToObj(i -> "k" + i + (index.keys().get(i).descending() ? " DESC" : ""))
            .collect(Collectors.joining(", "));
    List<String> columns = new ArrayList<>();
    for (IndexLayout.Key key : index.keys()) {
      columns.add("k" + columns.size() + " COLLATE " + SqlNames.quoted(key.collation()));
    }
    writer.expectDefinition();
    writer.createInternalTable(
        "CREATE TABLE %s (id INTEGER PRIMARY KEY, %s, UNIQUE (%s, id)) WITHOUT ROWID"
            .formatted(shadow(), String.join(", ", columns), sortKeys));
    writer.createInternalTable(
        "CREATE TABLE " + queue() + " (id INTEGER PRIMARY KEY) WITHOUT ROWID");
    if (index.inverted() != null) {
      postings().create();
    }
  }

  /**
   * Creates the triggers. They cannot conflict, because a write's OR clause would decide the
   * outcome. The call of the function keeps the queued row out of {@code total_changes()}.
   */
  void watch(IndexLayout index) throws SQLException {
    for (String event : EVENTS) {
      String[] operationAndRow = event.split(" ", -1);
      define(
          """
          CREATE TEMP TRIGGER %1$s AFTER %2$s ON main.%3$s
          WHEN NOT EXISTS (SELECT 1 FROM %4$s WHERE id = %5$s)
          BEGIN INSERT INTO %4$s VALUES (%5$s); SELECT %6$s(); END
          """
              .formatted(
                  trigger(event),
                  operationAndRow[0],
                  SqlNames.quoted(index.table()),
                  queue(),
                  operationAndRow[1] + "." + index.rowid(),
                  FeedFunctions.TRANSACTION));
    }
  }

  void stopWatching() throws SQLException {
    for (String event : EVENTS) {
      define("DROP TRIGGER IF EXISTS temp." + trigger(event));
    }
  }

  private String trigger(String event) {
    return SqlNames.quoted(TRIGGER_PREFIX + build + " " + event);
  }

  /** Makes the shadow's index the new index of the user's table. */
  void handOver(IndexLayout index) throws SQLException {
    moveIndex("index", index.name(), index.table(), index.definition());
  }

  /** Frees the shadow's index, if it still has one. Its rows can then be deleted cheaply. */
  void dropIndex() throws SQLException {
    if (postings().exists()) {
      postings().drop();
    }
    if (queries().text("SELECT 1 FROM main.sqlite_schema" + OF_THE_SHADOW, shadow()) != null) {
      // To drop a table, SQLite only frees its pages. It does not read their rows.
      String table = "CREATE TABLE " + DROPPED + " (id PRIMARY KEY) WITHOUT ROWID";
      moveIndex("table", DROPPED, DROPPED, table);
      define("DROP TABLE main." + DROPPED);
    }
  }

  /** Gives the pages of the shadow's index to a new object. */
  private void moveIndex(String type, String name, String table, String sql) throws SQLException {
    Queries queries = queries();
    String definition = queries.text("SELECT sql FROM main.sqlite_schema WHERE name = ?", shadow());
    editSchema(
        writer,
        () -> {
          queries.execute(
              "INSERT INTO main.sqlite_schema SELECT ?, ?, ?, rootpage, ? FROM main.sqlite_schema"
                  + OF_THE_SHADOW,
              type,
              name,
              table,
              sql,
              shadow());
          queries.execute("DELETE FROM main.sqlite_schema" + OF_THE_SHADOW, shadow());
          queries.execute(
              "UPDATE main.sqlite_schema SET sql = ? WHERE type = 'table' AND name = ?",
              definition.substring(0, definition.lastIndexOf(", UNIQUE (")) + ") WITHOUT ROWID",
              shadow());
        });
  }

  /** Drops both tables. The shadow must have lost its index. */
  void drop() throws SQLException {
    drop(writer, shadow());
    drop(writer, queue());
  }

  /** Drops an internal table without indexes. SQLite would refuse that under its own name. */
  static void drop(SqliteWriter writer, String table) throws SQLException {
    rename(writer, table, DROPPED);
    new Queries(writer.connection()).execute("DROP TABLE main." + DROPPED);
  }

  /** Renames an internal table without indexes. */
  static void rename(SqliteWriter writer, String table, String name) throws SQLException {
    Queries queries = new Queries(writer.connection());
    editSchema(
        writer,
        () ->
            queries.execute(
                "UPDATE main.sqlite_schema SET name = ?1, tbl_name = ?1,"
                    + " sql = replace(sql, ?2, ?1) WHERE type = 'table' AND name = ?2",
                name,
                table));
  }

  private interface Edit {
    void run() throws SQLException;
  }

  private static void editSchema(SqliteWriter writer, Edit edit) throws SQLException {
    Queries queries = new Queries(writer.connection());
    writer.expectDefinition();
    int version = writer.schemaVersion();
    queries.execute("PRAGMA writable_schema = ON");
    try {
      edit.run();
      queries.execute("PRAGMA schema_version = " + (version + 1));
    } finally {
      queries.execute("PRAGMA writable_schema = RESET");
    }
  }

  private void define(String sql) throws SQLException {
    writer.expectDefinition();
    queries().execute(sql);
  }

  private Queries queries() {
    return new Queries(writer.connection());
  }
}
