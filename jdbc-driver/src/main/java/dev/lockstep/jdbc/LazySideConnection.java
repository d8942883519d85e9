package dev.lockstep.jdbc;

import dev.lockstep.jdbc.error.DriverSqlState;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * The {@link SideConnection} of one connection. The owner's thread calls {@link #get}, and any
 * thread may call {@link #close} and {@link #abort} once the owner is closed.
 */
final class LazySideConnection implements SideConnection {
  private final LockstepConnection owner;
  private volatile LockstepConnection opened;

  LazySideConnection(LockstepConnection owner) {
    this.owner = owner;
  }

  @Override
  public Connection get() throws SQLException {
    if (!owner.isClosed() && (opened == null || opened.isClosed())) {
      close();
      opened = LockstepConnection.open(owner.settings(), 0);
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
