package dev.lockstep.server.node.membership;

import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeStartException;
import dev.lockstep.server.node.PeerLogin;
import dev.lockstep.server.node.directory.FoundingRequest;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The other ways in which a node that waits for its {@link Admission} gets a cluster: a leader
 * greets it, an operator gives it data, or it follows its {@link FoundingRequest}.
 *
 * @param database the name of the first database, should the node found the cluster
 * @param cluster the cluster's name; null if the settings have none, and the node cannot found it
 * @param others the nodes that must all be waiting before this one founds the cluster
 */
public record Waiting(
    WaitingPort port,
    PeerLogin login,
    String cluster,
    String database,
    NodeConfig.Member self,
    List<InetSocketAddress> others,
    Path data)
    implements Admission.Alternative {
  private static final Logger LOG = LoggerFactory.getLogger(Waiting.class);
  private static final int ANSWER_MILLIS = 5_000;

  @Override
  public Optional<InetSocketAddress> leader() {
    return port.leader();
  }

  @Override
  public void noClusterAnswers() throws IOException {
    FoundingRequest request = new FoundingRequest(data);
    if (cluster == null || request.read().isEmpty() || port.leader().isPresent()) {
      return;
    }
    for (InetSocketAddress other : others) {
      if (!WaitingPort.isAt(other, login, ANSWER_MILLIS)) {
        throw new IOException(
            ("it founds the cluster as soon as all other nodes say that they have no data, and"
                    + " %s:%d does not. Start that node. To begin a new cluster without it, run"
                    + " 'lockstep found' here")
                .formatted(other.getHostString(), other.getPort()));
      }
    }
    try {
      Founding.found(cluster, database, self, data);
    } catch (NodeStartException e) {
      // 'lockstep found' may have been quicker.
      throw new IOException(e.getMessage(), e);
    }
    request.drop();
    LOG.info("{} has founded the cluster {}, because all its nodes were empty", self.id(), cluster);
  }

  @Override
  public void clusterAnswers() throws IOException {
    new FoundingRequest(data).drop();
  }

  @Override
  public boolean hasData() {
    return KnownCluster.isStored(data);
  }
}
