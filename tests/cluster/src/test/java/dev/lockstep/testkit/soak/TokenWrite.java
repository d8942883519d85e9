package dev.lockstep.testkit.soak;

import dev.lockstep.testkit.soak.ClientFault.Sequel;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.function.Consumer;

/** One write of a token. Its {@link WriteForm} says at which call the fault is aimed. */
final class TokenWrite {
  private static final int TIMEOUT_SECONDS = 1;

  interface Call<T> {
    T run() throws SQLException;
  }

  final Connection connection;
  final String token;
  private final ClientFault fault;
  private final Consumer<Stall> network;
  private Stall stall;

  /** {@code fault} is null for a write that only the faults of nodes disturb. */
  TokenWrite(Connection connection, String token, ClientFault fault, Consumer<Stall> network) {
    this.connection = connection;
    this.token = token;
    this.fault = fault;
    this.network = network;
  }

  /** Prepares a statement whose first parameter is the token. */
  PreparedStatement prepare(String sql) throws SQLException {
    PreparedStatement statement = connection.prepareStatement(sql);
    statement.setString(1, token);
    return statement;
  }

  /** Makes a call under the write's fault. The fault may cancel the statement. */
  <T> T underFault(Statement statement, Call<T> call) throws SQLException {
    if (fault == null) {
      return call.run();
    }
    if (fault.sequel() == Sequel.QUERY_TIMEOUT) {
      statement.setQueryTimeout(TIMEOUT_SECONDS);
    } else if (fault.sequel() == Sequel.NETWORK_TIMEOUT) {
      connection.setNetworkTimeout(Runnable::run, TIMEOUT_SECONDS * 1_000);
    }
    stall = new Stall(fault, token, () -> cancel(statement));
    network.accept(stall);
    try {
      return call.run();
    } finally {
      stall.end();
      if (!connection.isClosed()) {
        connection.setNetworkTimeout(Runnable::run, 0);
      }
    }
  }

  void commitUnderFault(Statement last) throws SQLException {
    underFault(
        last,
        () -> {
          connection.commit();
          return null;
        });
  }

  /** Returns false if the write ended before its message passed, as while there is no leader. */
  boolean wasStalled() {
    return stall != null && stall.hasBegun();
  }

  private static void cancel(Statement statement) {
    try {
      statement.cancel();
    } catch (SQLException e) {
      // The call has just ended for another reason, and its statement is closed.
    }
  }
}
