package dev.lockstep.sql.runtime.index;

import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.failure.ProgramException;
import dev.lockstep.sql.runtime.inverted.InvertedIndex;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.sqlite.SQLiteErrorCode;

/**
 * Fills the shadow of a build. The invariant: a copied row that is not in the queue has its present
 * keys in the shadow, and no two such rows violate a unique index.
 */
final class ShadowRows {
  private final SqliteWriter writer;
  private final Queries queries;
  private final IndexLayout index;
  private final String table;
  private final String shadow;
  private final String queue;
  private final Postings postings;

  ShadowRows(BuildTables tables, IndexLayout index) {
    this.writer = tables.writer();
    this.queries = new Queries(writer.connection());
    this.index = index;
    this.table = "main." + SqlNames.quoted(index.table());
    this.shadow = tables.shadow();
    this.queue = tables.queue();
    this.postings = tables.postings();
  }

  /** Returns the table's {@code min} or {@code max} rowid, or null if it is empty. */
  Long rowid(String aggregate) throws SQLException {
    return queries.number("SELECT %s(%s) FROM %s".formatted(aggregate, index.rowid(), table));
  }

  /** Copies the first rows of a range of rowids, and returns the rowid up to which it is done. */
  long copy(long first, long last, int rowsMax) throws SQLException {
    Long limit =
        queries.number(
            "SELECT %1$s FROM %2$s NOT INDEXED WHERE %1$s BETWEEN ? AND ? ORDER BY 1 LIMIT 1 OFFSET ?"
                .formatted(index.rowid(), table),
            first,
            last,
            rowsMax - 1);
    long end = limit == null ? last : limit;
    String range = "BETWEEN " + first + " AND " + end;
    insert(range);
    checkUnique(range, "FALSE");
    return end;
  }

  /** Copies the first rows of the queue again, and returns how many remain in it. */
  long catchUp(long rowsMax) throws SQLException {
    long end = lastOf(queue, rowsMax);
    String queued = "IN (SELECT id FROM %s WHERE id <= %s)".formatted(queue, end);
    queries.execute("DELETE FROM " + shadow + " WHERE id " + queued);
    insert(queued);
    checkUnique(queued, "other.id <= " + end);
    queries.execute("DELETE FROM " + queue + " WHERE id <= " + end);
    return queries.number("SELECT count(*) FROM " + queue);
  }

  /** Deletes the rows that REPLACE has deleted, which fires no trigger. The queue must be empty. */
  void deleteReplaced() throws SQLException {
    String counts = "SELECT (SELECT count(*) FROM %s) - (SELECT count(*) FROM %s)";
    if (index.condition() != null || queries.number(counts.formatted(shadow, table)) != 0) {
      queries.execute("DELETE FROM " + shadow + " WHERE NOT " + isInTable(shadow + ".id"));
    }
  }

  private long lastOf(String ids, long rowsMax) throws SQLException {
    Long id =
        queries.number("SELECT id FROM " + ids + " ORDER BY id LIMIT 1 OFFSET ?", rowsMax - 1);
    return id == null ? Long.MAX_VALUE : id;
  }

  private void insert(String rowids) throws SQLException {
    InvertedIndex inverted = index.inverted();
    if (inverted != null) {
      // The former terms of a row stay. They only add candidates.
      postings.add(inverted, rowids);
      return;
    }
    String keys =
        index.keys().stream().map(IndexLayout.Key::expression).collect(Collectors.joining(", "));
    // The CASE keeps the planner from searching by the condition.
    String condition =
        index.condition() == null ? "" : " AND CASE WHEN " + index.condition() + " THEN 1 END";
    writer.takeClockReaders();
    try {
      queries.execute(
          "INSERT INTO %1$s SELECT %2$s, %3$s FROM %4$s NOT INDEXED WHERE %2$s %5$s%6$s"
              .formatted(shadow, index.rowid(), keys, table, rowids, condition));
    } catch (SQLException e) {
      throw writer.causeOf(e);
    }
    if (!writer.takeClockReaders().isEmpty()) {
      throw new ProgramException(
          SqlState.INVALID_OBJECT_DEFINITION.code(),
          0,
          "an index of "
              + index.table()
              + " reads a date from a value such as 'now'; store the time itself in all its rows");
    }
  }

  /**
   * Fails if a row that was just copied has the keys of another one. A queued row does not count,
   * because its keys may be stale. It is checked when it leaves the queue.
   *
   * @param isFresh whether a queued row, named {@code other}, was just copied too
   */
  private void checkUnique(String rowids, String isFresh) throws SQLException {
    if (!index.unique()) {
      return;
    }
    String sameKeys =
        IntStream.range(0, index.keys().size())
            .mapToObj(i -> "other.k" + i + " = one.k" + i)
            .collect(Collectors.joining(" AND "));
    String duplicate =
        """
        SELECT 1 FROM %1$s AS one CROSS JOIN %1$s AS other
        WHERE one.id %2$s AND %3$s AND other.id <> one.id
          AND (%4$s OR other.id NOT IN %5$s) AND %6$s LIMIT 1
        """
            .formatted(shadow, rowids, sameKeys, isFresh, queue, isInTable("other.id"));
    if (queries.text(duplicate) != null) {
      throw new ProgramException(
          SqlState.UNIQUE_VIOLATION.code(),
          SQLiteErrorCode.SQLITE_CONSTRAINT.code,
          "could not create unique index \"%s\": %s has rows with the same key"
              .formatted(index.name(), index.table()));
    }
  }

  private String isInTable(String id) {
    return "EXISTS (SELECT 1 FROM %s AS present WHERE present.%s = %s)"
        .formatted(table, index.rowid(), id);
  }
}
