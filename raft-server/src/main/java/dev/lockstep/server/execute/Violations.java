package dev.lockstep.server.execute;

import dev.lockstep.server.command.Violation;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.error.SqlError;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Collects the {@link Violation} of a write that has failed. Nothing here changes the write's
 * result, and whatever cannot be found out leaves the constraint without a name.
 */
public final class Violations {
  private static final int KNOWN_MAX = 64;

  /** How many of a table's latest rows are searched for the violation of a deferred key. */
  private static final int DEFERRED_ROWS_MAX = 10_000;

  private final SqliteWriter connection;

  /** By the SQL of a write. Valid until the schema changes. */
  private final Map<String, ReachedConstraints> known = new HashMap<>();

  Violations(SqliteWriter connection) {
    this.connection = connection;
  }

  void schemaMayHaveChanged() {
    known.clear();
  }

  /**
   * Examines the failure of a write, before anything else runs. Returns null if it has violated no
   * constraint.
   *
   * @param rewind prepares another run of the write; null if the failure may not end the request,
   *     so that such a run could leave traces
   */
  Violation of(SQLException failure, String sql, Object[] parameters, Runnable rewind)
      throws SQLException {
    SqlError error = SqlErrors.classify(RestrictedKeys.corrected(failure)).error();
    if (!error.sqlState().startsWith("23")) {
      return null;
    }
    try {
      if (!error.sqlState().equals(SqlState.FOREIGN_KEY_VIOLATION.code())) {
        return new Violation(error.message(), reachedBy(sql).definitions(), null);
      }
      // What is known may stem from a run without foreign keys.
      ReachedConstraints reached = ReachedConstraints.of(List.of(sql), connection.connection());
      List<ForeignKey> keys =
          reached.keys().stream()
              .filter(key -> !key.isDeferred() || key.restrictsDeletion())
              .toList();
      Violation.Key key = onlyOne(keys, reached);
      if (key == null && !keys.isEmpty() && rewind != null && isInTransaction()) {
        key = new ForeignKeySearch(connection.connection(), sql, parameters, rewind).among(keys);
      }
      return new Violation(error.message(), List.of(), key);
    } catch (SQLException e) {
      return unknown(connection.causeOf(e));
    }
  }

  /** A trigger may have raised the error with ROLLBACK. Another run would then commit. */
  private boolean isInTransaction() {
    try {
      connection.checkTransaction();
      return true;
    } catch (SQLException rolledBack) {
      return false;
    }
  }

  private ReachedConstraints reachedBy(String sql) throws SQLException {
    ReachedConstraints reached = known.get(sql);
    if (reached == null) {
      reached = ReachedConstraints.of(List.of(sql), connection.connection());
      if (known.size() == KNOWN_MAX) {
        known.clear();
      }
      known.put(sql, reached);
    }
    return reached;
  }

  /** Returns the key if there is no other, and the writes change only one of its tables. */
  private static Violation.Key onlyOne(List<ForeignKey> keys, ReachedConstraints reached) {
    if (keys.size() != 1) {
      return null;
    }
    boolean byParent = reached.written().contains(keys.get(0).parent());
    return byParent == reached.written().contains(keys.get(0).child())
        ? null
        : keys.get(0).violated(byParent);
  }

  /**
   * Examines a COMMIT that has failed, while its transaction is still open.
   *
   * @param writes the SQL of the transaction's writes
   */
  public static Violation atCommit(SqlError error, Collection<String> writes, Connection connection)
      throws SQLException {
    try {
      ReachedConstraints reached = ReachedConstraints.of(writes, connection);
      for (ForeignKey key : reached.keys()) {
        if (key.isDeferred() && hasOrphan(key, connection)) {
          boolean byParent = !reached.written().contains(key.child());
          return new Violation(error.message(), List.of(), key.violated(byParent));
        }
      }
      boolean areDeferred = reached.keys().stream().allMatch(ForeignKey::isDeferred);
      return areDeferred
          ? new Violation(error.message(), List.of(), onlyOne(reached.keys(), reached))
          : null;
    } catch (SQLException e) {
      return unknown(e);
    }
  }

  private static boolean hasOrphan(ForeignKey key, Connection connection) throws SQLException {
    String sql =
        "SELECT 1 FROM main.%1$s WHERE _rowid_ > (SELECT max(_rowid_) FROM main.%1$s) - %2$s AND %3$s"
            .formatted(Words.name(key.child()), DEFERRED_ROWS_MAX, key.isOrphan());
    try (PreparedStatement query = connection.prepareStatement(sql);
        ResultSet row = query.executeQuery()) {
      return row.next();
    }
  }

  private static Violation unknown(SQLException failure) throws SQLException {
    if (!SqlErrors.classify(failure).isStatementError()) {
      throw failure;
    }
    return null;
  }
}
