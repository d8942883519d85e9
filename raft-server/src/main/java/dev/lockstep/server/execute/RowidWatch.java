package dev.lockstep.server.execute;

import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.sql.connection.GreatestRowid;
import dev.lockstep.sql.connection.ScriptConnection;
import dev.lockstep.sql.error.SqlErrors;
import dev.lockstep.sql.error.SqlFailure;
import dev.lockstep.sql.program.RowidRisk;
import java.sql.SQLException;

/**
 * Rejects a statement that stores a row with the maximum possible rowid, even temporarily. After
 * that rowid, SQLite no longer assigns rowids in order.
 *
 * <p>Usually {@code last_insert_rowid()} and SQLite's counters suffice. Otherwise the tables are
 * checked after each execution. Triggers catch rows that exist only during an execution; for a
 * failed execution they are installed in a second run, requested by a {@link RowidDoubt}.
 *
 * <p>The cost is negligible for repeated single-row statements, about that of the statement for a
 * multi-row INSERT, and many times more with triggers. Those are mostly needed for a multi-row
 * {@code INSERT OR REPLACE} with explicit keys into a table with another UNIQUE column. A row that
 * is added to and removed from a virtual table in one execution, with another insert in between,
 * goes unnoticed.
 */
final class RowidWatch {
  private final GreatestRowid rowids;
  private final ScriptConnection connection;
  private final String sql;
  private final boolean mayInsert;
  private final boolean careful;
  private RowidRisk risk;
  private boolean watching;
  private boolean followsChanges;
  private boolean appends;
  private long totalBefore;
  private long lastInsertRowid;

  /**
   * Whether the next execution appends to a table whose rowids are all far below the maximum
   * possible rowid.
   */
  private boolean farFromIt;

  /**
   * Whether {@link #lastInsertRowid} is stale because rows were appended since. It is refreshed
   * lazily, because reading it costs a query.
   */
  private boolean behind;

  RowidWatch(
      GreatestRowid rowids,
      ScriptConnection connection,
      StatementCommand command,
      boolean mayInsert,
      boolean careful) {
    this.rowids = rowids;
    this.connection = connection;
    this.sql = command.call().sql();
    this.mayInsert = mayInsert;
    this.careful = careful;
  }

  /**
   * Installs temporary triggers that detect the maximum rowid, if needed. Call before the
   * statement's first execution, and call {@link #end} afterwards.
   */
  void begin() throws SQLException {
    risk = rowids.of(sql);
    if ((careful || risk.isHidden()) && rowids.needsWatch(risk)) {
      watching = true;
      rowids.watch(risk);
    }
  }

  /**
   * Records the counters, immediately before the first execution.
   *
   * @param rowid the session's {@code last_insert_rowid()}
   * @param followsChanges whether the connection's value is valid only after a row has changed
   * @param appends whether SQLite assigns all rowids, each after the table's greatest
   */
  void count(long rowid, boolean followsChanges, boolean appends) throws SQLException {
    this.lastInsertRowid = rowid;
    this.followsChanges = followsChanges;
    this.appends = appends;
    totalBefore = connection.totalChanges();
  }

  /** Checks a successful execution, given the number of rows that it changed directly. */
  void executed(long changes) throws SQLException, StatementRefused {
    long total = connection.totalChanges();
    // Treat the execution as a plain append only if no trigger changed rows, since a trigger can
    // set any rowid.
    boolean plain = appends && changes <= 1 && total - totalBefore == changes;
    farFromIt &= plain;
    if (farFromIt) {
      behind = true;
    } else if (mayInsert && (changes > 0 || !followsChanges)) {
      lastInsertRowid = connection.lastInsertRowid();
      behind = false;
      farFromIt = plain && lastInsertRowid < GreatestRowid.FAR_FROM_IT;
    }
    if (!isHarmless(changes, total - totalBefore)) {
      look();
    }
    totalBefore = total;
  }

  private boolean isHarmless(long changes, long total) {
    // If total differs from changes, a trigger or foreign key action has changed further rows.
    return risk.insertTells()
        && total == changes
        && (!mayInsert || total == 0 || total == 1 && lastInsertRowid != GreatestRowid.VALUE);
  }

  /** Returns the session's {@code last_insert_rowid()} after the last execution. */
  long lastInsertRowid() throws SQLException {
    return behind ? connection.lastInsertRowid() : lastInsertRowid;
  }

  private void look() throws SQLException, StatementRefused {
    String table = rowids.holder(sql, risk);
    if (table != null) {
      throw StatementRefused.greatestRowid(table);
    }
  }

  /**
   * Checks whether a failed execution involved the maximum rowid.
   *
   * @return the exception to report
   */
  SQLException failed(SQLException failure) throws SQLException, StatementRefused, RowidDoubt {
    SqlFailure.Kind kind = SqlErrors.classify(failure).kind();
    boolean full = kind == SqlFailure.Kind.DISK_FULL;
    if (risk == null || !full && kind != SqlFailure.Kind.STATEMENT) {
      return failure;
    }
    String seen = watching ? GreatestRowid.seenIn(failure) : null;
    if (seen != null) {
      throw StatementRefused.greatestRowid(seen);
    }
    if (!full && connection.totalChanges() != totalBefore) {
      // With OR FAIL, the changes before the error are kept.
      look();
    }
    if (!careful && !watching && rowids.needsWatch(risk)) {
      throw new RowidDoubt(failure);
    }
    return failure;
  }

  /**
   * Checks whether a statement that was rejected after changing rows has stored the maximum rowid.
   */
  void refused() throws SQLException, StatementRefused {
    if (risk != null && connection.totalChanges() != totalBefore) {
      look();
    }
  }

  /** Removes the watch triggers. Must always be called. */
  void end() throws SQLException {
    if (watching) {
      watching = false;
      rowids.endWatch();
    }
  }
}
