package dev.lockstep.server.transaction;

import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.LockedRows;
import dev.lockstep.protocol.RowReader;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.protocol.StatementResult;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.execute.Interrupted;
import dev.lockstep.server.execute.StatementRefused;
import dev.lockstep.server.execute.TransactionAbortedException;
import dev.lockstep.server.lock.Lock;
import dev.lockstep.server.lock.LockMode;
import dev.lockstep.server.transaction.StepOutcome.RowLocked;
import dev.lockstep.server.transaction.StepOutcome.Unrecorded;
import dev.lockstep.sql.rows.KeyRange;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.statement.RowLock;
import dev.lockstep.sql.statement.RowLock.WhenTaken;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Runs a query with FOR UPDATE: finds the keys of the matching rows, locks them, and then runs the
 * query. No other write can intervene, because the caller holds the write connection's lock. Each
 * instance is used once, by one thread.
 */
final class LockingStep {
  /** The maximum number of rows that one statement may lock. */
  private static final int ROWS_MAX = LockedRows.KEYS_MAX;

  /**
   * The maximum number of rows for which a FOR UPDATE query takes one range lock per row. With more
   * rows, the query locks the key ranges that it searched instead.
   */
  private static final int ROW_RANGES_MAX = 128;

  private final TransactionContext context;
  private final ExecutedSteps steps;
  private final TransactionLocks locks;
  private final WriterSession session;
  private final RowLock lock;

  /**
   * Whether a matching row was inserted by this transaction, in which case its rowid is not final
   * until the commit.
   */
  private boolean hasOwnRows;

  LockingStep(
      TransactionContext context,
      ExecutedSteps steps,
      TransactionLocks locks,
      WriterSession session,
      RowLock lock) {
    this.context = context;
    this.steps = steps;
    this.locks = locks;
    this.session = session;
    this.lock = lock;
  }

  /**
   * Loads the query's tables into the analyzer's cache. May block, so call it before taking the
   * write connection's lock.
   */
  void loadTables() throws SQLException {
    for (RowLock.Key key : lock.keys()) {
      context.analyzer.rowRanges(key, List.of(), null);
    }
  }

  StepOutcome run(WriterWorkspace workspace, NewStep step, RowChoice choice)
      throws SQLException,
          TransactionAbortedException,
          Interrupted,
          TransactionLostException,
          LockWaitException {
    BitSet needs = workspace.prepare(step.ranges(), step.ranges().reads());
    List<KeyRange> reads = step.ranges().reads(session.writer());
    boolean skips = lock.whenTaken() == WhenTaken.SKIP;
    Map<String, Set<Object>> skipped = skips && !choice.isMade() ? lockedByOthers() : Map.of();
    String keyQuery =
        skips && choice.isMade()
            ? lock.withKeysAmong(choice.keysByTable())
            : lock.withKeys(skipped);
    if (!fits(keyQuery)) {
      return ExecutedSteps.tooLarge("too many rows are locked for SKIP LOCKED to pass them");
    }
    session.script().setStatementsRun(steps.nextStatement());
    CommandResult keys = session.runAside(withText(step, keyQuery).statements());
    if (keys instanceof CommandResult.Failed failed
        && failed.sqlState().equals(StatementRefused.TOO_LARGE)) {
      // The internal query that finds the rows to lock has exceeded the size limit. Fail now. The
      // client's query returns fewer columns, so it might succeed without any row being locked.
      return new Unrecorded(keys);
    }
    // If the query for the row keys failed for another reason, lock no rows. The client's query
    // will fail too, and report the error.
    List<Lock> rows =
        keys instanceof CommandResult.Executed executed
            ? rowsOf(executed.results().get(0).rows())
            : List.of();
    if (rows == null) {
      return ExecutedSteps.tooLarge("a statement locks at most " + ROWS_MAX + " rows");
    }
    List<KeyRange> rowRanges =
        rows.size() > ROW_RANGES_MAX ? reads : rows.stream().map(Lock::range).toList();
    try {
      // With SKIP LOCKED, lock only the rows found and not the ranges searched. The query promises
      // no particular rows, so a row inserted later is not a conflict.
      locks.lockRows(
          rows,
          skips ? rowRanges : Stream.concat(reads.stream(), rowRanges.stream()).toList(),
          lock.whenTaken());
    } catch (RowLockedException e) {
      return new RowLocked(e);
    }
    Map<String, List<Object>> found =
        skips && keys instanceof CommandResult.Executed ? keysOf(rows) : null;
    String named = found == null ? null : lock.queryOf(found);
    if (named != null && fits(named)) {
      choice.make(found);
      Stream<KeyRange> others =
          reads.stream()
              .filter(
                  range ->
                      lock.keys().stream().noneMatch(key -> key.table().equals(range.table())));
      return workspace.runLocked(
          withText(step, named), null, Stream.concat(rowRanges.stream(), others).toList(), needs);
    }
    NewStep query = skipped.isEmpty() ? step : withText(step, lock.query(skipped));
    return workspace.runLocked(query, step.ranges(), reads, needs);
  }

  private static boolean fits(String sql) {
    return sql.getBytes(StandardCharsets.UTF_8).length <= Limits.SQL_BYTES_MAX;
  }

  /** The keys of the rows that other transactions have locked or changed, by table. */
  private Map<String, Set<Object>> lockedByOthers() throws SQLException {
    Map<String, Set<Object>> locked = new HashMap<>();
    for (RowLock.Key key : lock.keys()) {
      Set<Object> rows = new LinkedHashSet<>();
      for (Lock other : locks.pinnedByOthers(key.table())) {
        rows.addAll(other.rowKey() != null ? List.of(other.rowKey()) : keysIn(other.range(), key));
      }
      if (!rows.isEmpty()) {
        locked.put(key.table(), rows);
      }
    }
    return locked;
  }

  private List<Object> keysIn(KeyRange range, RowLock.Key key) throws SQLException {
    try {
      return range.select(key.unqualified(), ROWS_MAX, session.writer());
    } catch (SQLException e) {
      if (!SqlErrors.classify(e).isStatementError()) {
        throw e;
      }
      // The query failed because the key range names columns from before a schema change. Use the
      // keys of the whole table instead.
      return range.toTable().select(key.unqualified(), ROWS_MAX, session.writer());
    }
  }

  /**
   * Returns the locks needed for the rows of a query result, or null if more than {@code ROWS_MAX}
   * are needed. The result's last columns must hold the keys of the rows to lock.
   */
  private List<Lock> rowsOf(StatementResult.RowSet set) throws SQLException {
    boolean mayHaveOwn = lock.keys().stream().anyMatch(key -> steps.hasAppendedTo(key.table()));
    SnapshotReader committed = mayHaveOwn ? context.readers.take() : null;
    try {
      Set<Lock> rows = new LinkedHashSet<>();
      for (RowReader row = new RowReader(set.batch(), set.columns().size());
          row.next() && rows.size() <= ROWS_MAX; ) {
        int column = set.columns().size() - lock.keys().size();
        for (RowLock.Key key : lock.keys()) {
          Object identity = row.value(column++);
          // The key is NULL if an outer join found no matching row, so there is nothing to lock.
          if (identity != null) {
            add(key, identity, committed, rows);
          }
        }
      }
      return rows.size() > ROWS_MAX ? null : List.copyOf(rows);
    } finally {
      if (committed != null) {
        context.readers.giveBack(committed);
      }
    }
  }

  /**
   * Adds the locks needed for one row to {@code rows}.
   *
   * @param identity the value of the row's key
   * @param committed a reader that sees only committed rows, used to recognize rows that this
   *     transaction inserted; null if it inserted no rows with SQLite-assigned rowids into the
   *     queried tables
   */
  private void add(RowLock.Key key, Object identity, SnapshotReader committed, Set<Lock> rows)
      throws SQLException {
    String table = key.table();
    if (steps.definesSchema()) {
      // This transaction has run DDL, which the analyzer does not see, so the
      // row's key range cannot be computed. Use the whole table as the range.

      rows.add(new Lock(LockMode.ROW, KeyRange.wholeTable(table), identity));
      hasOwnRows = true;
      return;
    }
    List<KeyRange> found =
        context.analyzer.rowRanges(
            key,
            List.of(identity),
            steps.hasAppendedTo(table) ? committed.connection() : session.writer());
    hasOwnRows |= found.isEmpty();
    if (found.isEmpty() && identity instanceof String) {
      // The row may not have been found because its key contains a NUL character, at which SQLite's
      // quote() cuts a string off. Lock the row by its key alone, with an empty key range.
      rows.add(new Lock(LockMode.ROW, KeyRange.nothingOf(table), identity));
    }
    found.forEach(
        range ->
            rows.add(
                new Lock(
                    LockMode.ROW,
                    range.table() == null ? KeyRange.wholeTable(table) : range,
                    identity)));
  }

  /**
   * Returns the keys of the locked rows, grouped by table, for use as literals in a query. Returns
   * null if a key cannot be written as a literal or may change before the commit.
   */
  private Map<String, List<Object>> keysOf(List<Lock> rows) {
    if (hasOwnRows || !rows.stream().allMatch(row -> hasLiteral(row.rowKey()))) {
      return null;
    }
    Map<String, List<Object>> found = new HashMap<>();
    lock.keys().forEach(key -> found.put(key.table(), new ArrayList<>()));
    rows.forEach(row -> found.get(row.range().table()).add(row.rowKey()));
    return found;
  }

  private static boolean hasLiteral(Object key) {
    // U+FFFD may stand for bytes that were not valid UTF-8. A literal of such a string would not
    // match the stored key.
    return key instanceof String text ? text.indexOf('\uFFFD') < 0 : key instanceof Long;
  }

  private static NewStep withText(NewStep step, String sql) {
    StatementCommand query = step.statements().get(0);
    List<StatementCommand> statements =
        List.of(query.withCall(new StatementCall(sql, query.call().parameterRows())));
    return new NewStep(
        new StepRanges(statements, step.ranges().ranges()),
        step.bytes() + sql.length(),
        false,
        step.large(),
        step.cost());
  }
}
