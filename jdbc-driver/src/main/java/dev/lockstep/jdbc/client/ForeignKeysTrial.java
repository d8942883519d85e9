package dev.lockstep.jdbc.client;

import dev.lockstep.protocol.Expectation;
import dev.lockstep.protocol.GeneratedKeys;
import dev.lockstep.protocol.StatementCall;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Finds out whether a transaction that has written can go on without foreign keys.
 *
 * <p>SQLite switches foreign keys only between transactions, so all steps must run again without
 * them. That is right only if no action such as ON DELETE CASCADE has changed a row. The
 * transaction therefore reads values that an action would change, and a copy of the transaction
 * must read the same without foreign keys. The reads stay steps, so the commit checks them again.
 * Used under the client's lock.
 */
final class ForeignKeysTrial {
  /** Also matches a DROP before a comment, which may hide the word TABLE. */
  private static final Pattern DROP_TABLE = Pattern.compile("(?i)\\bDROP\\s*+(?:TABLE\\b|/\\*|--)");

  private static final Request CHANGES = query("SELECT total_changes()");

  /** The actions of DROP TABLE are not counted as changes, but leave orphans if they do not run. */
  private static final Request ORPHANS = query("SELECT count(*) FROM pragma_foreign_key_check");

  private ForeignKeysTrial() {}

  /**
   * Returns if the transaction can leave its foreign keys.
   *
   * @throws SQLException 25001 if it cannot; the transaction then goes on with foreign keys
   */
  static void run(ClusterClient client, ClientState state) throws SQLException {
    Transaction transaction = state.transaction;
    if (!transaction.isKept()) {
      throw refusal("the transaction is larger than failoverScriptSizeMax");
    }
    if (transaction.hasOnlyRead() || transaction.isReadOnly()) {
      return;
    }
    transaction.checkNotEnded();
    client.step(transaction, CHANGES, false);
    if (transaction.hasExecuted(DROP_TABLE)) {
      client.step(transaction, ORPHANS, false);
    }
    client.giveUp(transaction);
    transaction.leave();
    Transaction copy = transaction.copyWithoutForeignKeys();
    state.transaction = copy;
    try {
      client.step(copy, CHANGES, false);
    } catch (SQLTransactionRollbackException differs) {
      throw refusal("the transaction's earlier statements have other results without foreign keys");
    } finally {
      state.transaction = transaction;
      client.giveUp(copy);
    }
  }

  private static SQLException refusal(String reason) {
    return SqlState.WRONG_TRANSACTION_STATE.exception(
        "PRAGMA foreign_keys = OFF comes too late, because " + reason + ": commit first");
  }

  private static Request query(String sql) {
    return new Request(
        false, Expectation.ANY, GeneratedKeys.NONE, 0, 0, 0, List.of(new StatementCall(sql)));
  }
}
