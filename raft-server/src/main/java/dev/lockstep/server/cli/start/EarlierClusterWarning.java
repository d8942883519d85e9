package dev.lockstep.server.cli.start;

import dev.lockstep.protocol.History;
import dev.lockstep.server.backup.ArchivedHistories;
import dev.lockstep.server.node.LockstepNode;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.request.PeerStatus;
import dev.lockstep.server.thread.DaemonThreads;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns the founder of an empty cluster whose archive has the data of an earlier one. */
final class EarlierClusterWarning {
  private static final Logger LOG = LoggerFactory.getLogger(EarlierClusterWarning.class);

  /** How long to wait for the history's id, which tells this cluster's own backups from others. */
  private static final int ID_SECONDS_MAX = 30;

  private EarlierClusterWarning() {}

  /** Reads the archive on a thread of its own, because a store may take minutes to answer. */
  static void start(NodeConfig config, LockstepNode node) {
    if (config.archive().isOn()) {
      DaemonThreads.create("lockstep-earlier-cluster", () -> warn(config, node)).start();
    }
  }

  private static void warn(NodeConfig config, LockstepNode node) {
    try {
      for (int i = 0; i < ID_SECONDS_MAX && historyOf(node).id().isEmpty(); i++) {
        TimeUnit.SECONDS.sleep(1);
      }
      List<String> earlier =
          ArchivedHistories.earlier(config.archive(), config.cluster(), historyOf(node).name());
      if (!earlier.isEmpty()) {
        LOG.warn(
            "cluster {} is new and empty, but the archive has an earlier one: {}. If disks were"
                + " lost, 'lockstep restore' brings its data back",
            config.cluster(),
            String.join("; ", earlier));
      }
    } catch (IOException e) {
      LOG.warn("the archive was not searched for an earlier cluster: {}", e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static History historyOf(LockstepNode node) {
    return PeerStatus.parse(node.status().values()).history();
  }
}
