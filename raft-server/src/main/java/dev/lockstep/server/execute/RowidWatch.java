package dev.lockstep.server.execute;

import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.sql.connection.GreatestRowid;
import dev.lockstep.sql.connection.ScriptConnection;
import dev.lockstep.sql.error.SqlErrors;
import dev.lockstep.sql.error.SqlFailure;
import dev.lockstep.sql.program.RowidRisk;
import java.sql.SQLException;

/**
 * Sees to it that no run of one statement, with all its rows of parameters, leaves a row with the
 * greatest rowid behind, or has a result that depends on one it had on the way.
 *
 * <p>Mostly {@code last_insert_rowid()} and SQLite's counters say all there is to know. Else the
 * tables are looked at after each execution. What is hidden even so, inside one execution, is
 * watched by triggers; for executions that fail only in a second run, which a {@link RowidDoubt}
 * asks for.
 *
 * <p>This costs next to nothing for statements of one row that come again, about as much as running
 * it for an INSERT of several rows, and many times as much for a watched one: mostly {@code INSERT
 * OR REPLACE} of several rows with given keys into a table with another UNIQUE column. Not noticed
 * is a row that a virtual table gets and loses within one execution, with another row inserted
 * between.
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

  /** Whether the next execution appends to a table whose rowids are all far from the greatest. */
  private boolean farFromIt;

  /** Whether rows were appended since {@link #lastInsertRowid} was read, which takes a query. */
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

  /** To be called before the first execution; {@link #end} must follow. */
  void begin() throws SQLException {
    risk = rowids.of(sql);
    if ((careful || risk.isHidden()) && rowids.needsWatch(risk)) {
      watching = true;
      rowids.watch(risk);
    }
  }

  /**
   * To be called when nothing comes before the first execution any more.
   *
   * @param rowid the session's {@code last_insert_rowid()}
   * @param followsChanges whether the connection's counts only after a row was changed
   * @param appends whether SQLite picks all rowids, each the one after the table's greatest
   */
  void count(long rowid, boolean followsChanges, boolean appends) throws SQLException {
    this.lastInsertRowid = rowid;
    this.followsChanges = followsChanges;
    this.appends = appends;
    totalBefore = connection.totalChanges();
  }

  /** An execution has succeeded, and has changed so many rows by itself. */
  void executed(long changes) throws SQLException, StatementRefused {
    long total = connection.totalChanges();
    // A trigger could have given a row any rowid.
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
    // Otherwise a trigger or a foreign key has changed something.
    return risk.insertTells()
        && total == changes
        && (!mayInsert || total == 0 || total == 1 && lastInsertRowid != GreatestRowid.VALUE);
  }

  /** What {@code last_insert_rowid()} is for the session after the last execution. */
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
   * An execution has failed.
   *
   * @return what it is to be reported as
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
      // It has kept what it had done until then, by OR FAIL.
      look();
    }
    if (!careful && !watching && rowids.needsWatch(risk)) {
      throw new RowidDoubt(failure);
    }
    return failure;
  }

  /** An execution was given up, and has had its effect. */
  void refused() throws SQLException, StatementRefused {
    if (risk != null && connection.totalChanges() != totalBefore) {
      look();
    }
  }

  /** To be called in the end, whatever has happened. */
  void end() throws SQLException {
    if (watching) {
      watching = false;
      rowids.endWatch();
    }
  }
}
