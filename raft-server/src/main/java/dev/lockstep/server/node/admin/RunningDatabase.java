package dev.lockstep.server.node.admin;

import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.History;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.StateRequest;
import dev.lockstep.protocol.Topology;
import dev.lockstep.server.node.PeerLogin;
import dev.lockstep.server.node.admin.DatabaseLocator.Located;
import dev.lockstep.server.request.ServingGate;
import dev.lockstep.server.state.snapshot.RestoredState;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** A database of a running cluster whose content a restore may replace, through its leader. */
public final class RunningDatabase {
  private static final int ANSWER_MILLIS = 30_000;
  private static final int ATTEMPTS_MAX = 3;

  /** The answer to a restore waits until the whole file has passed through the log. */
  private static final int RESTORE_MILLIS = (int) TimeUnit.HOURS.toMillis(24);

  /** A cluster that has just been started needs a leader, and then its format and history. */
  private static final long READY_NANOS = TimeUnit.SECONDS.toNanos(30);

  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  private final PeerLogin login;
  private final InetSocketAddress node;
  private final String name;

  public RunningDatabase(PeerLogin login, InetSocketAddress node, String name) {
    this.login = login;
    this.node = node;
    this.name = name;
  }

  public History history() throws IOException {
    return historyOf(leader());
  }

  /** Whether the database has no table, view or other object. */
  public boolean isEmpty() throws IOException {
    return LeaderWait.repeat(this::isEmptyAtLeader);
  }

  private boolean isEmptyAtLeader() throws IOException {
    try (AdminClient client = open(leader(), ANSWER_MILLIS)) {
      return ClusterBackup.read(client, RestoredState.ANY_OBJECT)
              .results()
              .get(0)
              .rows()
              .batch()
              .rowCount()
          == 0;
    }
  }

  /**
   * Replaces the content by that of a file, and returns when clients see it. Starts over if the
   * leader has changed before the content was replaced.
   *
   * @param setBack whether the database may have content, which its nodes then set aside
   */
  public void restore(Path file, boolean setBack, ClusterBackup.Progress progress)
      throws IOException {
    for (int attempt = 1; ; attempt++) {
      try {
        restoreAtLeader(file, setBack, progress);
        return;
      } catch (IOException e) {
        if (attempt == ATTEMPTS_MAX || !isRefusal(e.getCause(), FailureKind.NOT_LEADER)) {
          throw e;
        }
        progress.at("the leader has changed; starting over", 0, 0);
      }
    }
  }

  private void restoreAtLeader(Path file, boolean setBack, ClusterBackup.Progress progress)
      throws IOException {
    UUID token = UUID.randomUUID();
    try (AdminClient client = open(leader(), RESTORE_MILLIS)) {
      try {
        DatabaseUpload.send(file, token, client, progress);
      } catch (IOException e) {
        throw new IOException(
            "the upload failed, and " + name + " is unchanged: " + DatabaseUpload.reason(e), e);
      }
      progress.at("copying it to the nodes", 0, 0);
      try {
        client.ask(ServerMessage.Done.class, new StateRequest.Restore(token, setBack));
      } catch (IOException e) {
        boolean unchanged =
            isRefusal(e, FailureKind.STATEMENT) || isRefusal(e, FailureKind.NOT_LEADER);
        throw new IOException(
            name
                + (unchanged
                    ? " is unchanged: "
                    : " is either restored or unchanged; run this again: ")
                + DatabaseUpload.reason(e),
            e);
      }
    }
  }

  private static boolean isRefusal(Throwable failure, FailureKind kind) {
    return failure instanceof AdminClient.RefusedException refusal
        && refusal.failure().kind() == kind;
  }

  private AdminClient open(Located leader, int timeoutMillis) throws IOException {
    InetSocketAddress address = leader.node();
    return AdminClient.open(
            leader.login(), address.getHostString(), address.getPort(), name, timeoutMillis)
        .client();
  }

  private Located leader() throws IOException {
    long begun = System.nanoTime();
    while (true) {
      Located found = DatabaseLocator.locate(login, node, name, ANSWER_MILLIS);
      Optional<Topology.Member> leader = found.welcome().topology().leadingMember();
      if (leader.isPresent() && !leads(found)) {
        InetSocketAddress address =
            InetSocketAddress.createUnresolved(leader.get().host(), leader.get().port());
        try {
          found = DatabaseLocator.locate(login, address, name, ANSWER_MILLIS);
        } catch (IOException e) {
          // A follower names a dead leader until the election begins.
          if (DatabaseLocator.isWrongLogin(e) || System.nanoTime() - begun > READY_NANOS) {
            throw e;
          }
        }
      }
      if (leads(found) && isUpgraded(found)) {
        return found;
      } else if (System.nanoTime() - begun > READY_NANOS) {
        throw new IOException(
            leads(found)
                ? name
                    + " exists, and cannot be restored in place until all nodes are upgraded and"
                    + " running; choose another name"
                : name + " has no leader; 'lockstep status' says why");
      }
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }

  private static boolean leads(Located found) {
    return found.welcome().topology().leader().equals(found.welcome().nodeId());
  }

  private static boolean isUpgraded(Located found) {
    return Integer.parseInt(found.status().getOrDefault("format.agreed", "0"))
            >= ServingGate.FORMAT_MIN
        && !historyOf(found).id().isEmpty();
  }

  private static History historyOf(Located found) {
    return found.welcome().history();
  }
}
