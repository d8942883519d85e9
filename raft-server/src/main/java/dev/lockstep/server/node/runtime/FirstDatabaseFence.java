package dev.lockstep.server.node.runtime;

import dev.lockstep.protocol.History;
import dev.lockstep.server.disk.FileOperations;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.directory.AsideDirectory;
import dev.lockstep.server.node.directory.Identity;
import dev.lockstep.server.node.directory.ReplacedMark;
import dev.lockstep.server.request.PeerStatus;
import java.io.IOException;
import java.util.Collection;
import java.util.Optional;

/**
 * Retires a node's copy of the first database once another node shows a history that replaces it. A
 * running node stops serving the copy. A starting node sets it aside, and joins the new history as
 * a new member. The node's additional databases have histories of their own, and stay.
 */
public final class FirstDatabaseFence {
  /** Begins the fault of a copy that is fenced. */
  public static final String REPLACED = "its history has been replaced";

  private FirstDatabaseFence() {}

  /** Stops serving the first database for good, if one of these statuses replaces its history. */
  public static void check(HostedDatabase first, Collection<PeerStatus> peers) throws IOException {
    Optional<History> successor = successorOf(first.members().history(), peers);
    if (successor.isEmpty()) {
      return;
    }
    try {
      ReplacedMark mark = new ReplacedMark(first.config().dataDirectory());
      if (mark.read().isEmpty()) {
        mark.write(successor.get());
      }
    } finally {
      first.fence(
          reason(successor.get())
              + "; restart this node, which then sets its copy aside and joins as a new member");
    }
  }

  /**
   * Prepares the directory of a starting node whose first database has been replaced. Safe to
   * repeat after a crash.
   */
  static void rejoin(HostedDatabase first, Collection<PeerStatus> peers) throws IOException {
    NodeConfig config = first.config();
    Identity old = first.members().identity();
    ReplacedMark mark = new ReplacedMark(config.dataDirectory());
    Optional<History> successor =
        mark.read()
            .filter(marked -> marked.replaces(old.history()))
            .or(() -> successorOf(old.history(), peers));
    if (successor.isPresent()) {
      mark.write(successor.get());
      new AsideDirectory(config.dataDirectory(), new FileOperations())
          .takeFirst(config.database(), old.history().name(), reason(successor.get()));
      // The node asks its former peers for the leader, as a new node asks those of --join.
      first.members().beginAnew(successor.get(), first.members().list().members());
    }
    mark.remove();
  }

  private static Optional<History> successorOf(History own, Collection<PeerStatus> peers) {
    return peers.stream().map(PeerStatus::history).filter(other -> other.replaces(own)).findFirst();
  }

  private static String reason(History successor) {
    return REPLACED + " by " + successor.name();
  }
}
