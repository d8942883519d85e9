package dev.lockstep.jdbc.client;

import dev.lockstep.jdbc.cache.SqlTraits;
import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.protocol.Expectation;
import dev.lockstep.protocol.GeneratedKeys;
import dev.lockstep.protocol.StatementCall;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.util.List;

/**
 * Checks whether foreign key enforcement can be turned off in a transaction that has already
 * written.
 *
 * <p>SQLite changes this setting only between transactions, so the statements so far must be
 * replayed without enforcement. The replay would differ if an action such as ON DELETE CASCADE has
 * changed a row. To detect that, this class runs check queries such as {@code SELECT
 * total_changes()} twice: in the transaction, and in a replayed copy without enforcement. The
 * results must match.
 *
 * <p>The check queries stay part of the transaction, so the commit validates them again. Callers
 * must hold the client's lock.
 */
final class ForeignKeysTrial {
  private static final ExecutionRequest CHANGES = query("SELECT total_changes()");

  /**
   * Counts the rows that violate a foreign key. Used to detect that a DROP TABLE triggered an
   * action such as ON DELETE CASCADE. Replaying such a DROP without foreign keys leaves orphaned
   * rows, which changes the count. {@code total_changes()} is no help here, because it ignores the
   * changes made by DROP TABLE.
   */
  private static final ExecutionRequest ORPHANS =
      query("SELECT count(*) FROM pragma_foreign_key_check");

  private ForeignKeysTrial() {}

  /**
   * Checks that the current transaction can continue without foreign key enforcement.
   *
   * @throws SQLException 25001 if it cannot; enforcement then stays on
   */
  static void run(ClusterClient client, ClientState state) throws SQLException {
    Transaction transaction = state.transaction;
    if (!transaction.isKept()) {
      throw refusal("the transaction is larger than failoverScriptSizeMax");
    }
    if (transaction.hasOnlyRead()) {
      return;
    }
    transaction.checkNotEnded();
    client.transactions().step(transaction, CHANGES, false);
    if (transaction.hasExecuted(SqlTraits::dropsTable)) {
      client.transactions().step(transaction, ORPHANS, false);
    }
    client.transactions().rollback(transaction);
    transaction.leave();
    Transaction copy = transaction.copyWithoutForeignKeys();
    SQLException earlierConflict = state.conflict;
    state.transaction = copy;
    try {
      client.transactions().step(copy, CHANGES, false);
    } catch (SQLTransactionRollbackException differs) {
      throw refusal("the transaction's earlier statements have other results without foreign keys");
    } finally {
      state.transaction = transaction;
      state.conflict = earlierConflict;
      client.transactions().rollback(copy);
    }
  }

  private static SQLException refusal(String reason) {
    return DriverSqlState.WRONG_TRANSACTION_STATE.exception(
        "PRAGMA foreign_keys = OFF comes too late, because " + reason + ": commit first");
  }

  private static ExecutionRequest query(String sql) {
    return new ExecutionRequest(
        false, Expectation.ANY, GeneratedKeys.NONE, 0, 0, 0, List.of(new StatementCall(sql)));
  }
}
