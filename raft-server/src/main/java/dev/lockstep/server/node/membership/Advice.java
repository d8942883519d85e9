package dev.lockstep.server.node.membership;

import dev.lockstep.protocol.AdminResponse;
import dev.lockstep.server.log.jraft.storage.EngineStorage;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeConfig.Member;
import dev.lockstep.server.node.directory.Identity;
import java.nio.file.Path;

/**
 * What operators are told about a node whose data does not fit its cluster. No text asks them to
 * delete a directory, because it may hold the only copy of some writes.
 */
final class Advice {
  /** How a node with unusable data becomes a member again. */
  static final String REJOIN =
      "stop it, move its data directory aside and keep it, and start it with --join";

  private Advice() {}

  static String removed(Identity node) {
    return "node %s was removed from cluster %s; to have it back, %s"
        .formatted(node.node(), node.cluster(), REJOIN);
  }

  /** Words the loss of a log, so that the node repairs the copy by itself. */
  static String replaced(Identity node, Path directory) {
    return ("%s holds the data of a former member: %s has joined again since with another"
            + " directory, as after a start without its volume; %s")
        .formatted(directory, node.node(), EngineStorage.WHAT_TO_DO);
  }

  static String lostData(Identity node, Path directory) {
    return ("node %s is a member of cluster %s already, and what it had is not in %s; if a volume"
            + " is missing, mount it; if the data is lost: lockstep member remove %s, then %s")
        .formatted(node.node(), node.cluster(), directory, node.node(), REJOIN);
  }

  static String claimed(Identity node, Path directory, String leader) {
    return ("node %s is a member of cluster %s, which %s leads, and what it had is not in %s. It"
            + " has founded a second cluster there, and has stopped serving it. At its next start,"
            + " 'lockstep start' sets that data aside, and the node returns as a new member")
        .formatted(node.node(), node.cluster(), leader, directory);
  }

  static String formerCluster(String node) {
    return """
    %1$s has the data of a former cluster with the same name and members, and takes no part. \
    That may be the only copy of this data: keep it. If the other nodes were started without \
    their volumes, stop them and mount those. If their disks are lost, stop all nodes, move the \
    others' data directories aside, run 'lockstep recover' on %1$s, and start it first. If the \
    new cluster is the right one, take %1$s: %2$s\
    """
        .formatted(node, REJOIN);
  }

  /**
   * Explains why a node's data does not belong to the running cluster that has the same id. A list
   * that lacks the node also covers a first leader that was removed before it learned the others'
   * incarnations, without which {@link Lineage} may not recognize the cluster.
   */
  static String foreignData(Identity own, AdminResponse.Members said) {
    return lists(said, own.node()) ? formerCluster(own.node()) : removed(own);
  }

  /**
   * Explains why a peer is of another history.
   *
   * @param hasData whether this node's log has any entry
   */
  static String elsewhere(
      NodeConfig config, Identity own, boolean hasData, Member other, AdminResponse.Members said) {
    if (!config.databaseId().isEmpty()) {
      return "%s continued database %s without this copy".formatted(other.id(), config.database());
    }
    if (!said.cluster().equals(config.cluster())) {
      return "at %s:%d, where %s should be, is a node of cluster %s; check the addresses"
          .formatted(other.host(), other.clientPort(), other.id(), said.cluster());
    }
    if (!hasData && lists(said, config.node())) {
      return ("this node was first started with other --members than %s, and has no data yet: stop"
              + " it, move its data directory aside, and start it again with the same --members")
          .formatted(other.id());
    }
    String continued =
        ("%s continued without this node as a new cluster with id %s. This node may hold the only"
                + " copy of some writes; to let it join, %s")
            .formatted(other.id(), said.clusterId(), REJOIN);
    return said.history().replaces(own.history())
        ? continued
        : continued + ". If its data is the right one, stop the others and use 'lockstep recover'";
  }

  private static boolean lists(AdminResponse.Members said, String node) {
    return said.members().stream().anyMatch(member -> member.id().equals(node));
  }
}
