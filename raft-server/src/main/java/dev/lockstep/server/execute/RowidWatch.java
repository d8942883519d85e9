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
 * that rowid, SQLite picks rowids at random, so replicas could diverge.
 *
 * <p>Usually {@code last_insert_rowid()} and SQLite's change counters rule out such a row, at
 * negligible cost for repeated single-row statements. Otherwise the tables are searched after each
 * execution, which roughly doubles the cost of a multi-row INSERT.
 *
 * <p>Rows that exist only during an execution are detected by temporary triggers, which cost many
 * times more. The triggers are mostly needed for a multi-row {@code INSERT OR REPLACE} with
 * explicit keys into a table with another UNIQUE column. A failed statement may be rerun with the
 * triggers; see {@link RowidDoubt}.
 *
 * <p>One case goes unnoticed: a single execution adds the row to a virtual table, inserts another
 * row, and removes the first.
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
   * Records SQLite's change count and last rowid as a baseline for later checks. Call immediately
   * before the statement's first execution.
   *
   * @param rowid the session's {@code last_insert_rowid()}
   * @param followsChanges whether the SQLite connection's {@code last_insert_rowid()} is valid only
   *     after the statement has changed a row
   * @param appends whether SQLite chooses all new rowids, each above the table's greatest
   */
  void count(long rowid, boolean followsChanges, boolean appends) throws SQLException {
    this.lastInsertRowid = rowid;
    this.followsChanges = followsChanges;
    this.appends = appends;
    totalBefore = connection.totalChanges();
  }

  /**
   * Throws if the execution that has just succeeded stored a row with the maximum possible rowid.
   *
   * @param changes the number of rows that the statement changed directly
   */
  void executed(long changes) throws SQLException, StatementRefused {
    long total = connection.totalChanges();
    // Check whether the statement merely appended a row. That is certain only if no trigger changed
    // rows, since a trigger can store any rowid.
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
      // A statement with OR FAIL keeps the rows that it changed before the error, so search the
      // tables for the maximum rowid.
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

  /**
   * Removes any temporary triggers that were installed to detect the maximum rowid. Call even after
   * a failure, or the triggers would fire for later statements.
   */
  void end() throws SQLException {
    if (watching) {
      watching = false;
      rowids.endWatch();
    }
  }
}
