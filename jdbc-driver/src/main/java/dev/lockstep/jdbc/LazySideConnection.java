package dev.lockstep.jdbc;

import dev.lockstep.jdbc.error.DriverSqlState;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLInvalidAuthorizationSpecException;

/**
 * The {@link SideConnection} of one connection. The owner's thread calls {@link #get}, and any
 * thread may call {@link #close} and {@link #abort} once the owner is closed.
 */
final class LazySideConnection implements SideConnection {
  private final LockstepConnection owner;
  private volatile LockstepConnection opened;

  /** Why the login has failed, or null. Repeating it would slow down the user's other logins. */
  private SQLException refusal;

  LazySideConnection(LockstepConnection owner) {
    this.owner = owner;
  }

  @Override
  public Connection get() throws SQLException {
    if (!owner.isClosed() && (opened == null || opened.isClosed())) {
      close();
      opened = open();
    }
    if (owner.isClosed()) {
      // Another thread may have closed the owner while this one was connecting.
      close();
      throw DriverSqlState.CLOSED.exception("the connection is closed");
    }
    opened.reset();
    opened.client().setSocketTimeoutMillis(owner.getNetworkTimeout());
    return opened;
  }

  private LockstepConnection open() throws SQLException {
    if (refusal != null) {
      throw new SQLInvalidAuthorizationSpecException(
          refusal.getMessage(), refusal.getSQLState(), refusal);
    }
    try {
      return LockstepConnection.open(owner.settings(), 0);
    } catch (SQLInvalidAuthorizationSpecException e) {
      refusal = e;
      throw e;
    }
  }

  void close() {
    if (opened != null) {
      opened.close();
    }
  }

  void abort() {
    if (opened != null) {
      opened.client().abort();
    }
  }
}
