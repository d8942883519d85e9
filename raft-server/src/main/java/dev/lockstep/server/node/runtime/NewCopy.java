package dev.lockstep.server.node.runtime;

import dev.lockstep.protocol.AdminRequest;
import dev.lockstep.protocol.AdminResponse;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeConfig.Member;
import dev.lockstep.server.node.NodeConfig.Origin;
import dev.lockstep.server.node.NodeStartException;
import dev.lockstep.server.node.PeerLogin;
import dev.lockstep.server.node.admin.AdminClient;
import dev.lockstep.server.node.directory.DataDirectory;
import dev.lockstep.server.node.directory.Identity;
import dev.lockstep.server.node.membership.Members;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes the data directory of an additional database, and reads its configuration back. */
final class NewCopy {
  private static final Logger LOG = LoggerFactory.getLogger(NewCopy.class);
  private static final int ANSWER_MILLIS = 1_000;

  private NewCopy() {}

  static void found(
      NodeConfig node, Path directory, String name, String id, NewCluster.Content content)
      throws IOException, SQLException, NodeStartException {
    NewCluster.found(node.forDatabase(name, directory, List.of(), origin(id, false)), content);
  }

  static void join(NodeConfig node, Path directory, String name, String id, List<Member> others)
      throws IOException, NodeStartException {
    String clusterId = clusterIdOf(node.security().login().in(name, id), others);
    NodeConfig config = node.forDatabase(name, directory, others, origin(clusterId, true));
    try (DataDirectory opened = DataDirectory.open(config)) {
      Members.load(config, opened);
    }
  }

  /** Asks for the group's cluster id. It is the database's id only until a recovery replaces it. */
  private static String clusterIdOf(PeerLogin login, List<Member> others) throws IOException {
    String clusterId = null;
    for (Member other : others) {
      try (AdminClient client =
          AdminClient.open(login, other.host(), other.clientPort(), "", ANSWER_MILLIS).client()) {
        AdminResponse.Members said =
            client.ask(AdminResponse.Members.class, new AdminRequest.GetMembers());
        clusterId = said.clusterId();
        if (!said.leader().isEmpty()) {
          break;
        }
      } catch (IOException e) {
        LOG.debug("{} did not send the members of {}", other.id(), login.database(), e);
      }
    }
    if (clusterId == null) {
      throw new IOException("no member of database " + login.database() + " answers yet");
    }
    return clusterId;
  }

  static NodeConfig configIn(NodeConfig node, Path directory)
      throws IOException, NodeStartException {
    Identity identity = DataDirectory.identityIn(directory);
    String name = DataDirectory.databaseIn(directory);
    if (identity == null || name == null) {
      throw new IOException(directory + " lacks its identity or its list of members");
    }
    // The members come from their file.
    return node.forDatabase(
        name, directory, List.of(), origin(identity.clusterId(), identity.joined()));
  }

  private static Origin origin(String clusterId, boolean joins) {
    return new Origin(clusterId, joins, false, false, List.of());
  }
}
