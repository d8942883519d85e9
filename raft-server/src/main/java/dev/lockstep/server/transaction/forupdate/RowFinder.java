package dev.lockstep.server.transaction.forupdate;

import dev.lockstep.protocol.LockedRows;
import dev.lockstep.protocol.RowReader;
import dev.lockstep.protocol.StatementResult;
import dev.lockstep.server.lock.Lock;
import dev.lockstep.server.lock.LockMode;
import dev.lockstep.server.transaction.locking.TransactionLocks;
import dev.lockstep.server.transaction.script.ExecutedSteps;
import dev.lockstep.server.transaction.shared.SnapshotReader;
import dev.lockstep.server.transaction.shared.TransactionContext;
import dev.lockstep.server.transaction.workspace.WriterSession;
import dev.lockstep.sql.facts.rows.KeyRange;
import dev.lockstep.sql.pipeline.statement.RowLock;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the locks for the rows of one FOR UPDATE clause, and the rows that SKIP LOCKED must pass.
 * Each instance serves one attempt at a step, on the write connection.
 */
public final class RowFinder {
  /** The maximum number of rows that one statement may lock. */
  static final int ROWS_MAX = LockedRows.KEYS_MAX;

  private final TransactionContext context;
  private final ExecutedSteps steps;
  private final TransactionLocks locks;
  private final WriterSession session;
  private final RowLock lock;

  /** The tables in which the step itself may insert rows with rowids that SQLite chooses. */
  private final Set<String> appendedTables;

  /**
   * Whether a matching row was inserted by this transaction, in which case its rowid is not final
   * until the commit.
   */
  private boolean hasOwnRows;

  public RowFinder(
      TransactionContext context,
      ExecutedSteps steps,
      TransactionLocks locks,
      WriterSession session,
      RowLock lock,
      Set<String> appendedTables) {
    this.context = context;
    this.steps = steps;
    this.locks = locks;
    this.session = session;
    this.lock = lock;
    this.appendedTables = appendedTables;
  }

  /**
   * Loads the query's tables into the analyzer's cache. May block, so call it before taking the
   * write connection's lock.
   */
  public void loadTables() throws SQLException {
    for (RowLock.Key key : lock.keys()) {
      context.analyzer.rowRanges(key, List.of(), null);
    }
  }

  private boolean mayHaveOwnRows(String table) {
    return steps.hasAppendedTo(table) || appendedTables.contains(table);
  }

  /** The keys of the rows that other transactions have locked or changed, by table. */
  Map<String, Set<Object>> lockedByOthers() throws SQLException {
    Map<String, Set<Object>> locked = new HashMap<>();
    for (RowLock.Key key : lock.keys()) {
      Set<Object> rows = new LinkedHashSet<>();
      for (Lock other : locks.pinnedByOthers(key.table())) {
        if (isExcludedBy(other)) {
          rows.addAll(
              other.rowKey() != null ? List.of(other.rowKey()) : keysIn(other.range(), key));
        }
      }
      if (!rows.isEmpty()) {
        locked.put(key.table(), rows);
      }
    }
    return locked;
  }

  private boolean isExcludedBy(Lock other) {
    boolean isShared = other.mode() == LockMode.SHARED_ROW;
    if (lock.isShared()) {
      return !isShared && columnsOf(other.range().withAllColumns()).sharesColumn(other.range());
    }
    return !isShared || columnsOf(other.range().withAllColumns()).sharesColumn(other.range());
  }

  /** Narrows whole rows to the columns that the lock's strength protects. */
  private KeyRange columnsOf(KeyRange rows) {
    return lock.isShared() || locks.rows.isReadCommitted() ? columnsOf(rows, lock) : rows;
  }

  /** Does the same for READ COMMITTED. */
  static KeyRange columnsOf(KeyRange rows, RowLock lock) {
    return switch (lock.strength()) {
      case UPDATE, SHARE -> rows;
      case NO_KEY_UPDATE -> rows.withoutKeyColumns();
      case KEY_SHARE -> rows.withKeyColumns();
    };
  }

  private Lock lockOn(KeyRange row, Object identity) {
    return lock.isShared()
        ? new Lock(LockMode.SHARED_ROW, columnsOf(row))
        : new Lock(LockMode.ROW, columnsOf(row), identity);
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
  List<Lock> rowsOf(StatementResult.RowSet set) throws SQLException {
    boolean mayHaveOwn = lock.keys().stream().anyMatch(key -> mayHaveOwnRows(key.table()));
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

      rows.add(lockOn(KeyRange.wholeTable(table), identity));
      hasOwnRows = true;
      return;
    }
    List<KeyRange> found =
        context.analyzer.rowRanges(
            key,
            List.of(identity),
            mayHaveOwnRows(table) ? committed.connection() : session.writer());
    hasOwnRows |= found.isEmpty();
    if (found.isEmpty() && identity instanceof String && !lock.isShared()) {
      // The row may not have been found because its key contains a NUL character, at which SQLite's
      // quote() cuts a string off. Lock the row by its key alone, with an empty key range.
      rows.add(new Lock(LockMode.ROW, KeyRange.nothingOf(table), identity));
    }
    found.forEach(range ->
        rows.add(lockOn(range.table() == null ? KeyRange.wholeTable(table) : range, identity)));
  }

  /**
   * Returns the keys of the locked rows, grouped by table, for use as literals in a query. Returns
   * null if a key cannot be written as a literal or may change before the commit.
   */
  Map<String, List<Object>> keysOf(Collection<Lock> rows) {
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
}
