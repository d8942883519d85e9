package dev.lockstep.jdbc.client;

import dev.lockstep.jdbc.error.DriverLog;
import dev.lockstep.jdbc.link.Link;
import dev.lockstep.jdbc.link.Links;
import dev.lockstep.jdbc.link.NetworkTimeoutException;
import dev.lockstep.jdbc.link.ReadTarget;
import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Done;
import dev.lockstep.protocol.ServerMessage.Failure;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Optional;

/** Pings the cluster for {@link java.sql.Connection#isValid}, failing over if necessary. */
final class LivenessCheck {
  private LivenessCheck() {}

  /** Returns whether a node responds before the deadline, a value of {@link System#nanoTime}. */
  static boolean answersUntil(Links links, ReadTarget target, long deadline)
      throws SQLException, InterruptedException {
    while (deadline - System.nanoTime() > 0) {
      Optional<Link> link =
          target == ReadTarget.PRIMARY
              ? links.toLeader(deadline, () -> false)
              : links.toReader(deadline, () -> false);
      if (link.isEmpty()) {
        return false;
      }
      try {
        ServerMessage answer = links.call(link.get(), new ClientMessage.Ping(), deadline);
        if (answer instanceof Done) {
          return true;
        }
        if (answer instanceof Failure failure && failure.kind() == FailureKind.STATEMENT) {
          // An administrator has terminated this connection on the node. Report the connection as
          // invalid, and do not reconnect. Reconnecting would resume the open transaction, and the
          // application's next statement would miss the termination error.
          return false;
        }
        links.leave(link.get());
      } catch (NetworkTimeoutException e) {
        links.abort();
        return false;
      } catch (IOException e) {
        DriverLog.fine("a link was lost", e);
        links.lost(link.get());
      }
      if (links.isAborted()) {
        return false;
      }
    }
    return false;
  }
}
