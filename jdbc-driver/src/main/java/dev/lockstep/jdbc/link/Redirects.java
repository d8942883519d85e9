package dev.lockstep.jdbc.link;

import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.protocol.FailureKind;
import java.io.IOException;
import java.util.List;

/** Reads what nodes say about a database that they do not serve. */
final class Redirects {
  private Redirects() {}

  /** Returns the nodes that a refusal says to try. */
  static List<NodeAddress> targets(IOException failure) {
    return failure instanceof HandshakeRefusedException refused
            && has(failure, DriverSqlState.CANNOT_CONNECT_NOW)
        ? refused.failure().topology().members().stream()
            .map(member -> new NodeAddress(member.host(), member.port()))
            .toList()
        : List.of();
  }

  /** Whether the node is certain that its cluster has no database of that name. */
  static boolean isUnknownName(IOException failure) {
    return has(failure, DriverSqlState.UNKNOWN_DATABASE);
  }

  /** Whether the database that this client knew under the name was dropped. */
  static boolean isDropped(IOException failure) {
    return failure instanceof HandshakeRefusedException refused
        && refused.failure().kind() == FailureKind.STATEMENT
        && has(failure, DriverSqlState.ADMIN_SHUTDOWN);
  }

  private static boolean has(IOException failure, DriverSqlState state) {
    return failure instanceof HandshakeRefusedException refused
        && refused.failure().sqlState().equals(state.code());
  }
}
