package dev.lockstep.server.transaction.forupdate;

import dev.lockstep.protocol.StatementCall;
import dev.lockstep.protocol.StatementResult;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.lock.Lock;
import dev.lockstep.server.transaction.range.SkippingPart;
import dev.lockstep.server.transaction.script.RowChoice;
import dev.lockstep.sql.facts.rows.KeyRange;
import dev.lockstep.sql.pipeline.statement.RowLock;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * One statement with FOR UPDATE in a routine, and the rows that its executions have found in one
 * trial run. See {@link LockingCall}.
 */
final class RoutineLock {
  /** The statement's SQL in the program. */
  final String sql;

  final RowLock lock;

  /** The statement's SQL in the trial run. */
  final String triedSql;

  private final RowFinder finder;
  private final String keyQuery;
  private final Set<Lock> rows = new LinkedHashSet<>();

  RoutineLock(String sql, RowLock lock, RowFinder finder, RowChoice choice) throws SQLException {
    this.sql = sql;
    this.lock = lock;
    this.finder = finder;
    if (skips() && choice.isMade() && lock.queryOf(Map.of()) != null) {
      keyQuery = lock.withKeysAmong(choice.keysByTable());
      triedSql = withQuery(lock.queryOf(choice.keysByTable()));
    } else {
      Map<String, Set<Object>> skipped = skips() ? finder.lockedByOthers() : Map.of();
      keyQuery = lock.withKeys(skipped);
      triedSql = skipped.isEmpty() ? sql : withQuery(lock.query(skipped));
    }
  }

  /** The comment keeps the result apart from all other statements of the program. */
  private String withQuery(String query) {
    return lock.statementWith(query) + " /* of " + Integer.toHexString(sql.hashCode()) + " */";
  }

  boolean skips() {
    return lock.whenTaken() == RowLock.WhenTaken.SKIP;
  }

  /** Returns the query for the keys of the rows that an execution is about to lock. */
  StatementCommand keyQueryOf(StatementCommand part) {
    return keyQueryOf(part, lock, keyQuery);
  }

  static StatementCommand keyQueryOf(StatementCommand part, RowLock lock, String keyQuery) {
    Object[] values = part.call().parameterRows().get(0);
    boolean isWrite = lock.write() != null;
    Object[] used = isWrite ? Arrays.copyOf(values, lock.write().queryParameterCount()) : values;
    return new StatementCommand(
        new StatementCall(keyQuery, List.<Object[]>of(used)),
        StatementCommand.Kind.QUERY,
        StatementCommand.Rows.RESULT,
        isWrite ? 0 : part.maxRows(),
        part.session());
  }

  /** Adds the result of a key query, and returns false if the rows have become too many. */
  boolean add(StatementResult.RowSet keys) throws SQLException {
    List<Lock> found = finder.rowsOf(keys);
    if (found != null) {
      rows.addAll(found);
    }
    return found != null && rows.size() <= RowFinder.ROWS_MAX;
  }

  List<Lock> rows() {
    return List.copyOf(rows);
  }

  /** Returns the keys of the found rows by table, or null if the statement cannot name them. */
  Map<String, List<Object>> keys() {
    return lock.queryOf(Map.of()) == null ? null : finder.keysOf(rows);
  }

  /** Returns the statement's SQL, restricted to the given rows. */
  String sqlAmong(Map<String, ? extends Collection<?>> keys) {
    return withQuery(lock.queryOf(keys));
  }

  /** Describes the statement after {@link #sqlAmong} has restricted it to the found rows. */
  SkippingPart restricted() {
    Set<String> tables = lock.keys().stream().map(RowLock.Key::table).collect(Collectors.toSet());
    List<KeyRange> ranges = new ArrayList<>();
    rows.forEach(row -> ranges.add(row.range()));
    return new SkippingPart(sql, tables, ranges);
  }
}
