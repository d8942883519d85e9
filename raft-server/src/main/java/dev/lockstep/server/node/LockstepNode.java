package dev.lockstep.server.node;

import dev.lockstep.server.apply.ReplicaListener;
import dev.lockstep.server.disk.FileOperations;
import dev.lockstep.server.disk.NativeLibraries;
import dev.lockstep.server.disk.TemporaryFiles;
import dev.lockstep.server.log.LogStatus;
import dev.lockstep.server.log.jraft.JRaftLog;
import dev.lockstep.server.log.jraft.transport.PeerAccess;
import dev.lockstep.server.log.jraft.transport.PeerFilter;
import dev.lockstep.server.metrics.Measurements;
import dev.lockstep.server.node.directory.DataDirectory;
import dev.lockstep.server.node.directory.RebuildMark;
import dev.lockstep.server.node.membership.Members;
import dev.lockstep.server.node.repair.Rebuild;
import dev.lockstep.server.node.repair.StateReceiver;
import dev.lockstep.server.node.runtime.Node;
import dev.lockstep.server.node.runtime.NodeContext;
import dev.lockstep.server.node.runtime.PartOptions;
import dev.lockstep.server.state.StateDamagedException;
import dev.lockstep.server.state.snapshot.CondemnedStates;
import dev.lockstep.server.state.snapshot.StateCopy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running node. Started whole or not at all; once it runs, its parts are closed and opened again
 * when its state is replaced by another node's. Safe for use by several threads.
 */
public final class LockstepNode implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LockstepNode.class);

  private final NodeConfig config;
  private final DataDirectory directory;
  private final Members members;
  private final LogFactory logs;
  private final Measurements measurements;
  private final RebuildMark mark;
  private final CondemnedStates condemnedStates;
  private final Rebuild rebuild;

  /** Replaced under this node's lock; null only before the start is done. */
  private volatile Node parts;

  private volatile boolean stopping;
  private boolean stopped;

  private LockstepNode(
      NodeConfig config,
      DataDirectory directory,
      Members members,
      LogFactory logs,
      Measurements measurements) {
    this.config = config;
    this.members = members;
    this.directory = directory;
    this.logs = logs;
    this.measurements = measurements;
    this.mark = new RebuildMark(directory.rebuildMarkOf(config.database()));
    this.condemnedStates =
        new CondemnedStates(
            directory.condemnedOf(config.database()),
            directory.stateOf(config.database()),
            new FileOperations());
    this.rebuild =
        new Rebuild(
            config,
            members::isAlone,
            new StateReceiver(
                config,
                members,
                directory.receivedOf(config.database()),
                directory.logOf(config.database()),
                PartOptions.state(config, directory),
                condemnedStates),
            mark,
            this::replaceState);
  }

  /**
   * Starts a node and returns as soon as it accepts clients; it may not know a leader yet.
   *
   * @throws NodeStartException if it cannot start; everything taken is given back then
   */
  public static LockstepNode start(NodeConfig config) throws NodeStartException {
    return start(config, Measurements.NONE);
  }

  /**
   * As {@link #start(NodeConfig)}.
   *
   * @param measurements is told how long things take, from the beginning on
   */
  public static LockstepNode start(NodeConfig config, Measurements measurements)
      throws NodeStartException {
    PeerAccess access =
        config
            .security()
            .peerAccess(PeerFilter.ALL)
            .listeningAt(config.nodeBind().isEmpty() ? null : config.nodeListener());
    return start(
        config,
        members -> {
          PeerAccess known = access.among(members.lineage());
          return (options, machine) -> JRaftLog.open(options, machine, known);
        },
        measurements);
  }

  /** As {@link #start(NodeConfig)}, on another log than SOFAJRaft's: for tests. */
  public static LockstepNode start(NodeConfig config, LogFactory logs) throws NodeStartException {
    return start(config, members -> logs, Measurements.NONE);
  }

  private static LockstepNode start(
      NodeConfig config, Function<Members, LogFactory> logs, Measurements measurements)
      throws NodeStartException {
    DataDirectory directory = DataDirectory.open(config);
    LockstepNode node;
    try {
      Members members = Members.open(config, directory);
      LOG.info("node {} opens {}", config.node(), config.dataDirectory());
      NativeLibraries.load(directory.libraries());
      TemporaryFiles.fallBackTo(config.dataDirectory());
      node = new LockstepNode(config, directory, members, logs.apply(members), measurements);
    } catch (NodeStartException | RuntimeException e) {
      close(directory, config);
      throw e;
    } catch (IOException e) {
      close(directory, config);
      throw new NodeStartException(
          NodeStartException.Reason.FAILED,
          "node " + config.node() + " cannot start: " + e.getMessage(),
          e);
    }
    try {
      // A state that is to be replaced may be there before the parts are.
      synchronized (node) {
        node.parts = node.open();
      }
      return node;
    } catch (NodeStartException | RuntimeException e) {
      node.rebuild.close();
      node.closeDirectory();
      throw e;
    }
  }

  /** Opens the parts with the state that the directory has, or without one if that is wrong. */
  private Node open() throws NodeStartException {
    try {
      mark.removeUnfinished();
      String condemned = mark.read();
      if (condemned == null) {
        try {
          return openParts(null);
        } catch (StateDamagedException e) {
          if (members.isAlone()) {
            throw failed(e.getMessage(), e);
          }
          LOG.error("the state is damaged, and is taken from another node", e);
          condemned = e.getMessage();
          mark.write(condemned);
        }
      }
      if (members.isAlone()) {
        throw failed(
            "its state is to be replaced (" + condemned + "), but there is no other node", null);
      }
      // The log is whole: with it the node votes and acknowledges. The state is not served.
      condemnedStates.setAside(condemned);
      return openParts(condemned);
    } catch (IOException e) {
      throw failed(e.getMessage(), e);
    }
  }

  private NodeStartException failed(String why, Exception cause) {
    return new NodeStartException(
        NodeStartException.Reason.FAILED, "node " + config.node() + " cannot start: " + why, cause);
  }

  private Node openParts(String condemned) throws NodeStartException {
    return Node.open(
        new NodeContext(
            config,
            directory,
            members,
            logs,
            condemnedStates,
            new ReplicaListener() {
              @Override
              public void condemned(String reason) {
                rebuild.begin(reason);
              }

              @Override
              public void applied(int entries, long nanos) {
                measurements.applied(entries, nanos);
              }
            },
            this::values,
            measurements),
        condemned);
  }

  /** What the status says of the state's health. */
  private Map<String, String> values() {
    Map<String, String> values = new LinkedHashMap<>();
    values.put("rebuild", rebuild.progress());
    values.put("rebuild.last", rebuild.last());
    values.put("rebuild.count", String.valueOf(rebuild.count()));
    condemnedStates.describe(values);
    return values;
  }

  /** The port that clients are accepted at. */
  public int clientPort() {
    return parts.clientPort();
  }

  /** The node's file with the replicated state, to be looked at when the node is stopped. */
  public Path databaseFile() {
    return parts.database().replica().currentFile();
  }

  public NodeStatus status() {
    return parts.database().status();
  }

  /**
   * Whether the node works, found out by asking the cluster: waits for the answer.
   *
   * @param lagMillisMax how long the node may need to come to where the cluster is now; 0 not to
   *     ask
   */
  public NodeHealth health(int lagMillisMax) {
    return parts.database().health(lagMillisMax);
  }

  /**
   * Whether a statement goes on computing that nobody can end: the node serves nothing any more,
   * and only the end of the process helps.
   */
  public boolean isHanging() {
    return parts.database().transactions().isHanging();
  }

  /**
   * Has the node take its state anew from another node, because its own is wrong: it serves nothing
   * until it has, but goes on voting and acknowledging. Returns at once. Ignored if the state is
   * being replaced already.
   *
   * @param reason what is wrong, for the status and the log
   */
  public void rebuild(String reason) {
    parts.database().replica().condemn(reason);
  }

  /**
   * Goes on with another node's state. A crash at any point ends in a node that either still has
   * the mark, and begins anew, or has the state.
   */
  private synchronized void replaceState(StateCopy copy, String reason) throws IOException {
    if (stopping) {
      return;
    }
    awaitLog(copy.state().index());
    if (stopping) {
      return;
    }
    LOG.info("the state becomes that of index {}, from another node", copy.state().index());
    long bytes = Files.size(copy.file());
    parts.stop();
    try {
      // First the log's own snapshot, which was made of the wrong state: an empty state beside the
      // new snapshot is loaded from it. The mark goes last.
      logs.replaceSnapshot(
          PartOptions.log(config, members, directory),
          copy.directory(),
          copy.state().index(),
          copy.state().term(),
          parts.database().log().membersAt(copy.state().index()));
      condemnedStates.setAside(reason);
      condemnedStates.makeRoom(bytes);
      mark.remove();
    } finally {
      reopen();
    }
  }

  /**
   * Waits until this member's log has come as far as the state that is to replace the snapshot. The
   * engine (1.4.1) keeps no entry before a snapshot that its log has not reached; a leader that has
   * not sent all of them then goes back one by one to entries before it, which no longer match, and
   * the member takes them for a conflict below its snapshot.
   */
  private void awaitLog(long index) {
    while (!stopping
        && parts.database().replica().givenIndex() < index
        && parts.database().log().status().role() != LogStatus.Role.STOPPED) {
      rebuild.awaitLog(parts.database().replica().givenIndex(), index);
    }
  }

  /** The address may be taken for a moment, the disk full: a node that ran does not give up. */
  private void reopen() throws IOException {
    while (!stopping) {
      try {
        parts = open();
        return;
      } catch (NodeStartException e) {
        LOG.error("the node does not open again yet", e);
        rebuild.pause();
      }
    }
  }

  /**
   * Stops gracefully: the leadership is handed over, pending requests are answered, everything is
   * given back. Idempotent.
   */
  public void stop() {
    stop(Node::stop);
  }

  /**
   * Stops like a process that is killed, as far as that is possible within one: clients are cut off
   * first, no leadership is handed over. For tests. Idempotent.
   */
  public void kill() {
    stop(Node::kill);
  }

  private void stop(Consumer<Node> how) {
    stopping = true;
    // Waits for its thread, which may be replacing the parts.
    rebuild.close();
    synchronized (this) {
      if (stopped) {
        return;
      }
      stopped = true;
      how.accept(parts);
      closeDirectory();
    }
  }

  private void closeDirectory() {
    close(directory, config);
  }

  private static void close(DataDirectory directory, NodeConfig config) {
    try {
      directory.close();
    } catch (IOException e) {
      LOG.warn("node {}: the data directory did not close", config.node(), e);
    }
  }

  /** Same as {@link #stop}. */
  @Override
  public void close() {
    stop();
  }
}
