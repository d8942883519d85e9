package dev.lockstep.jdbc.session;

import dev.lockstep.jdbc.client.ClusterClient;
import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.jdbc.text.TransactionControl;
import java.sql.SQLException;
import java.util.Objects;

/** Tracks a transaction that a BEGIN statement started in autocommit mode. Not thread-safe. */
final class ExplicitTransaction {
  private final ClusterClient client;
  private final ConnectionSession session;
  private boolean open;

  /**
   * Whether the transaction has started on the cluster. BEGIN itself sends nothing; the first
   * statement after BEGIN starts the transaction.
   */
  private boolean begun;

  /** The connection's latest conflict before BEGIN, or null. */
  private SQLException earlierConflict;

  ExplicitTransaction(ClusterClient client, ConnectionSession session) {
    this.session = session;
    this.client = client;
  }

  /** Returns whether BEGIN has run without a COMMIT or ROLLBACK since. */
  boolean isOpen() {
    return open;
  }

  /** Returns whether the cluster rolled the transaction back before the application ended it. */
  private boolean isLost() {
    return open && begun && !client.isTransactionAlive();
  }

  /**
   * Begins or ends a transaction.
   *
   * @param manual whether autocommit is off
   */
  void control(TransactionControl control, boolean manual) throws SQLException {
    switch (control) {
      case BEGIN -> begin(manual);
      case COMMIT -> commit(manual);
      case ROLLBACK -> rollback(manual);
    }
  }

  private void begin(boolean manual) throws SQLException {
    if (open || client.isInTransaction()) {
      throw DriverSqlState.WRONG_TRANSACTION_STATE.exception(
          "cannot start a transaction within a transaction");
    }
    open = !manual;
    begun = false;
    earlierConflict = client.lastConflict();
  }

  private void commit(boolean manual) throws SQLException {
    check("commit", manual);
    if (isLost()) {
      open = false;
      session.end(false, client::rollback);
      throw DriverSqlState.TRANSACTION_LOST.exception(
          "the transaction had already been rolled back; nothing was committed", aborted());
    }
    try {
      session.end(true, client::commit);
    } finally {
      open = false;
    }
  }

  private void rollback(boolean manual) throws SQLException {
    check("rollback", manual);
    open = false;
    session.end(false, client::rollback);
  }

  private void check(String what, boolean manual) throws SQLException {
    if (!open && !(manual && (client.isInTransaction() || session.hasUncommittedChange()))) {
      throw DriverSqlState.NO_TRANSACTION.exception(
          "cannot " + what + " - no transaction is active");
    }
  }

  /** Throws if the cluster has rolled the transaction back. Call before each statement. */
  void checkNotLost() throws SQLException {
    if (isLost()) {
      throw aborted();
    }
  }

  private static SQLException aborted() {
    return DriverSqlState.TRANSACTION_ABORTED.exception(
        "the transaction was rolled back; statements are refused until ROLLBACK or COMMIT");
  }

  /** Records whether the transaction has started on the cluster. Call after each statement. */
  void executed() {
    // A conflict of the very first statement leaves no transaction behind.
    boolean hasConflicted = !Objects.equals(earlierConflict, client.lastConflict());
    begun |= open && (client.isInTransaction() || hasConflicted);
  }

  /** Stops tracking the transaction. The caller must roll it back. */
  void forget() {
    open = false;
  }
}
