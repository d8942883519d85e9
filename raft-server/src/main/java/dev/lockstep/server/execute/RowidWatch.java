package dev.lockstep.server.execute;

import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.sql.facts.bytecode.RowidRisk;
import dev.lockstep.sql.runtime.connection.GreatestRowid;
import dev.lockstep.sql.runtime.connection.ScriptConnection;
import dev.lockstep.sql.runtime.error.SqlFailure;
import dev.lockstep.sql.runtime.failure.SqlErrors;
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
 * triggers; see {@link RowidCheckNeeded}.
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
   * Whether the statement only appends rows, and the last inserted rowid was far below the maximum
   * possible rowid. If so, the rowid need not be read after each execution.
   */
  private boolean farFromIt;

  /**
   * Whether rows have been appended since {@link #lastInsertRowid} was last read from SQLite.
   * Reading that value costs a query, so it is put off until the value is needed.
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
   * Installs temporary triggers that reject the rowid {@code Long.MAX_VALUE}, if a later search of
   * the table could miss such a row. Call before the statement's first execution, and call {@link
   * #end} afterwards.
   */
  void begin() throws SQLException {
    risk = rowids.of(sql);
    if ((careful || risk.isHidden()) && rowids.needsWatch(risk)) {
      watching = true;
      rowids.watch(risk);
    }
  }

  /**
   * Records SQLite's change count and last inserted rowid, so that later checks can tell what the
   * statement changed. Call immediately before the statement's first execution.
   *
   * @param rowid the client session's {@code last_insert_rowid()}
   * @param followsChanges whether to ignore the SQLite connection's own {@code last_insert_rowid()}
   *     until the statement has changed a row
   * @param appends whether SQLite generates all new rowids, so that each exceeds the table's
   *     existing rowids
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
    // "plain" means that the statement at most appended one row, whose rowid SQLite generated. No
    // trigger may have changed rows, because a trigger can store any rowid.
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
      poll();
    }
    totalBefore = total;
  }

  private boolean isHarmless(long changes, long total) {
    // "changes" counts the rows that the statement changed directly. "total" also counts those
    // changed by triggers and foreign key actions, so equal counts mean that there were none.
    return risk.insertTells()
        && total == changes
        && (!mayInsert || total == 0 || total == 1 && lastInsertRowid != GreatestRowid.VALUE);
  }

  /** Returns the session's {@code last_insert_rowid()} after the last execution. */
  long lastInsertRowid() throws SQLException {
    return behind ? connection.lastInsertRowid() : lastInsertRowid;
  }

  private void poll() throws SQLException, StatementRefused {
    String table = rowids.holder(sql, risk);
    if (table != null) {
      throw StatementRefused.greatestRowid(table);
    }
  }

  /**
   * Called when an execution of the statement has failed. Throws if the statement stored a row with
   * the maximum possible rowid, or if it must be rerun to find that out.
   *
   * @return {@code failure}, for the caller to report
   */
  SQLException failed(SQLException failure)
      throws SQLException, StatementRefused, RowidCheckNeeded {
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
      // The statement failed, but with OR FAIL it keeps the rows that it had already changed. Check
      // that none of them has the maximum possible rowid, which is forbidden.
      poll();
    }
    if (!careful && !watching && needsWatch(full)) {
      throw new RowidCheckNeeded(failure);
    }
    return failure;
  }

  private boolean needsWatch(boolean full) throws SQLException {
    try {
      return rowids.needsWatch(risk);
    } catch (SQLException e) {
      // A full disk can roll back the whole transaction, including the creation of a table. "No
      // such table" must not become the result on this one node.
      if (full && SqlErrors.classify(e).isStatementError()) {
        return false;
      }
      throw e;
    }
  }

  /**
   * Called when a statement was rejected while it ran. Throws if the rows that it had already
   * changed include one with the maximum possible rowid.
   */
  void refused() throws SQLException, StatementRefused {
    if (risk != null && connection.totalChanges() != totalBefore) {
      poll();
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
