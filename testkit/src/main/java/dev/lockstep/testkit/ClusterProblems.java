package dev.lockstep.testkit;

import dev.lockstep.protocol.Topology;
import dev.lockstep.server.health.ClusterReport;
import dev.lockstep.server.health.Problem;
import dev.lockstep.server.node.PeerLogin;
import dev.lockstep.server.node.admin.DatabaseLocator;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;

/** Reads the problems that {@code lockstep status} shows, from a cluster without users or TLS. */
public final class ClusterProblems {
  private static final int TIMEOUT_MILLIS = 5_000;

  private ClusterProblems() {}

  /**
   * Lists the problems of the cluster that the first answering node belongs to.
   *
   * @throws IOException if no node answers
   */
  public static List<Problem> of(List<InetSocketAddress> clientPorts) throws IOException {
    IOException failure = new IOException("no node answers at " + clientPorts);
    for (InetSocketAddress node : clientPorts) {
      try {
        List<Topology.Member> members =
            DatabaseLocator.locate(PeerLogin.NOBODY, node, "", TIMEOUT_MILLIS)
                .welcome()
                .topology()
                .members();
        return ClusterReport.collect(
                ClusterReport.Asker.once(PeerLogin.NOBODY, TIMEOUT_MILLIS), members)
            .problems();
      } catch (IOException e) {
        failure.addSuppressed(e);
      }
    }
    throw failure;
  }
}
