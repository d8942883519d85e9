package dev.lockstep.server.transaction.forupdate;

import dev.lockstep.protocol.RowReader;
import dev.lockstep.protocol.StatementResult;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.execute.PartObserver;
import dev.lockstep.server.lock.Lock;
import dev.lockstep.server.lock.LockMode;
import dev.lockstep.server.transaction.locking.RowLocks;
import dev.lockstep.server.transaction.locking.RowWatch;
import dev.lockstep.sql.facts.rows.KeyRange;
import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.pipeline.statement.RowLock;
import dev.lockstep.sql.runtime.connection.ScriptConnection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The clauses FOR UPDATE and FOR SHARE of an autocommit write. The write is atomic and needs no
 * locks itself. But a transaction that holds one of these rows relies on the write to wait.
 *
 * @param ofRoutines the clauses whose rows a dry run can find, by the SQL of their statements
 * @param hasOthers whether there are more
 */
public record LockingClauses(Map<String, RowLock> ofRoutines, boolean hasOthers) {

  public boolean isEmpty() {
    return ofRoutines.isEmpty() && !hasOthers;
  }

  /** Returns the rows that the clauses may name, among those that the write reads. */
  public List<KeyRange> among(List<KeyRange> reads) {
    return reads.stream()
        .filter(read -> hasOthers || keys().stream().anyMatch(key -> isOf(key, read)))
        .map(KeyRange::withAllColumns)
        .toList();
  }

  private static boolean isOf(RowLock.Key key, KeyRange range) {
    return key.table().equals(range.table());
  }

  private List<RowLock.Key> keys() {
    return ofRoutines.values().stream().flatMap(lock -> lock.keys().stream()).toList();
  }

  /** Prepares a search for the rows. May block, so call it without the write connection. */
  public Search search(StatementAnalyzer analyzer) throws SQLException {
    for (RowLock.Key key : keys()) {
      analyzer.rowRanges(key, List.of(), null);
    }
    return new Search(this, analyzer);
  }

  /** Finds the rows during one dry run. */
  public static final class Search implements PartObserver {
    private final LockingClauses clauses;
    private final StatementAnalyzer analyzer;
    private final Set<Lock> rows = new LinkedHashSet<>();
    private ScriptConnection writer;

    /** The clause whose query for keys has not been answered, or null. */
    private RowLock current;

    private Search(LockingClauses clauses, StatementAnalyzer analyzer) {
      this.clauses = clauses;
      this.analyzer = analyzer;
    }

    public PartObserver on(ScriptConnection connection) {
      writer = connection;
      return this;
    }

    @Override
    public StatementCommand preview(StatementCommand part) {
      RowLock lock = isComplete() ? clauses.ofRoutines.get(part.call().sql()) : null;
      if (lock == null) {
        return null;
      }
      current = lock;
      return RoutineLock.keyQueryOf(part, lock, lock.withKeys(Map.of()));
    }

    @Override
    public void previewed(StatementResult.RowSet found) throws SQLException {
      int column = found == null ? 0 : found.columns().size() - current.keys().size();
      for (RowLock.Key key : found == null ? List.<RowLock.Key>of() : current.keys()) {
        for (KeyRange row : analyzer.rowRanges(key, valuesOf(found, column++), writer)) {
          rows.add(new Lock(LockMode.CHANGED_ROW, RowFinder.columnsOf(row, current)));
        }
      }
      current = null;
    }

    private static List<Object> valuesOf(StatementResult.RowSet found, int column) {
      List<Object> values = new ArrayList<>();
      for (RowReader row = new RowReader(found.batch(), found.columns().size()); row.next(); ) {
        Object value = row.value(column);
        if (value != null) {
          values.add(value);
        }
      }
      return values;
    }

    private boolean isComplete() {
      return current == null && rows.size() <= RowLocks.ROWS_MAX;
    }

    /** Adds the rows to those that the write waits for. */
    public RowWatch.Needs addTo(RowWatch.Needs needs) {
      List<Lock> awaited = new ArrayList<>(needs.awaited());
      awaited.addAll(rows);
      return new RowWatch.Needs(
          needs.kept(), awaited, needs.isExact() && isComplete() && !clauses.hasOthers);
    }
  }
}
