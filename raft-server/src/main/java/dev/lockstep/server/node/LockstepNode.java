package dev.lockstep.server.node;

import dev.lockstep.server.apply.ReplicaListener;
import dev.lockstep.server.disk.FileOperations;
import dev.lockstep.server.disk.NativeLibraries;
import dev.lockstep.server.disk.TemporaryFiles;
import dev.lockstep.server.history.ClusterHistory;
import dev.lockstep.server.log.LogStatus;
import dev.lockstep.server.log.jraft.JRaftLog;
import dev.lockstep.server.log.jraft.transport.PeerAccess;
import dev.lockstep.server.log.jraft.transport.PeerFilter;
import dev.lockstep.server.metrics.Measurements;
import dev.lockstep.server.node.directory.DataDirectory;
import dev.lockstep.server.node.directory.RebuildMark;
import dev.lockstep.server.node.membership.Members;
import dev.lockstep.server.node.repair.Rebuild;
import dev.lockstep.server.node.repair.StateOrigin;
import dev.lockstep.server.node.repair.StateReceiver;
import dev.lockstep.server.node.runtime.ComponentOptions;
import dev.lockstep.server.node.runtime.HistoryRecorder;
import dev.lockstep.server.node.runtime.Node;
import dev.lockstep.server.node.runtime.NodeContext;
import dev.lockstep.server.state.StateDamagedException;
import dev.lockstep.server.state.snapshot.StateCopy;
import dev.lockstep.server.state.snapshot.StateQuarantine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running node. A failed start releases all resources. The node's components are closed and
 * reopened when its state is rebuilt from another node. Thread-safe.
 */
public final class LockstepNode implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LockstepNode.class);

  private final NodeConfig config;
  private final DataDirectory directory;
  private final Members members;
  private final LogFactory logs;
  private final Measurements measurements;
  private final RebuildMark mark;
  private final StateQuarantine quarantine;
  private final Rebuild rebuild;
  private final ClusterHistory history = new ClusterHistory();
  private final HistoryRecorder recorder;

  /**
   * The node's open components, which a rebuild replaces under this object's lock. Null until
   * startup completes.
   */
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
    this.quarantine =
        new StateQuarantine(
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
                ComponentOptions.state(config, directory),
                quarantine,
                new StateOrigin(directory.originOf(config.database()), config.node())),
            mark,
            this::replaceState);
    this.recorder = new HistoryRecorder(config, members, history, () -> parts.database());
  }

  /**
   * Starts a node, and returns as soon as the node accepts clients. A leader may not be known yet.
   *
   * @throws NodeStartException if the node cannot start; all resources are then released
   */
  public static LockstepNode start(NodeConfig config) throws NodeStartException {
    return start(config, Measurements.NONE);
  }

  /**
   * Starts a node like {@link #start(NodeConfig)}, and collects timings.
   *
   * @param measurements receives the durations of operations from startup on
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

  /**
   * Starts a node like {@link #start(NodeConfig)}, but with a custom log implementation. For tests.
   */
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
      // Opening the node may start a rebuild, which downloads another node's database in the
      // background. Hold the lock so that the download is not installed before the node is open.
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

  /**
   * Opens the node's components. If the stored database is damaged or marked for replacement, the
   * node opens with an empty database and fetches a copy from another node.
   */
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
      // Move the untrusted database file aside and open without it. The Raft log is intact, so the
      // node still votes and acknowledges entries, but it serves no clients.
      quarantine.setAside(condemned);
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
            quarantine,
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
            measurements,
            history),
        condemned);
  }

  /**
   * Returns the status values that describe replacements of this node's database by another node's
   * copy, and the old database files that were kept.
   */
  private Map<String, String> values() {
    Map<String, String> values = new LinkedHashMap<>();
    values.put("rebuild", rebuild.progress());
    values.put("rebuild.last", rebuild.last());
    values.put("rebuild.count", String.valueOf(rebuild.count()));
    quarantine.describe(values);
    return values;
  }

  /**
   * Begins to record the cluster's load and events for the console. Call at most once, before the
   * node is stopped.
   *
   * @param interval how often this node asks all members for their status
   */
  public void recordHistory(Duration interval) {
    recorder.start(interval);
  }

  /** Returns the port on which this node accepts clients. */
  public int clientPort() {
    return parts.clientPort();
  }

  /**
   * Returns the path of the node's SQLite file, which can be inspected after the node has stopped.
   */
  public Path databaseFile() {
    return parts.database().replica().currentFile();
  }

  public NodeStatus status() {
    return parts.database().status();
  }

  /**
   * Checks the node's health with a blocking read-index request.
   *
   * @param lagMillisMax how long the node may take to catch up; 0 to skip the request
   */
  public NodeHealth health(int lagMillisMax) {
    return parts.database().health(lagMillisMax);
  }

  /** Whether a statement that cannot be cancelled blocks the node, so that only a restart helps. */
  public boolean isHanging() {
    return parts.database().transactions().isHanging();
  }

  /**
   * Marks this node's database as incorrect and starts replacing it with a copy from another node,
   * unless that is already under way. Meanwhile the node votes and acknowledges entries, but serves
   * no clients.
   *
   * @param reason what is wrong, for the status and the log
   */
  public void rebuild(String reason) {
    parts.database().replica().condemn(reason);
  }

  /**
   * Installs a copy of another node's database. After a crash, this node either has the new
   * database, or still has the {@link RebuildMark} file and repeats the rebuild.
   */
  private synchronized void replaceState(StateCopy copy, String reason) throws IOException {
    if (stopping) {
      return;
    }
    awaitLog(copy.state().index());
    if (stopping) {
      return;
    }
    LOG.info("installing another node's state at index {}", copy.state().index());
    long bytes = Files.size(copy.file());
    parts.stop();
    try {
      // The order matters in case of a crash. Replace the Raft snapshot before moving the incorrect
      // database aside, because a node that starts without a database loads that snapshot. Remove
      // the rebuild marker file last.
      logs.replaceSnapshot(
          ComponentOptions.log(config, members, directory),
          copy.directory(),
          copy.state().index(),
          copy.state().term(),
          parts.database().log().membersAt(copy.state().index()));
      quarantine.setAside(reason);
      quarantine.makeRoom(bytes);
      mark.remove();
    } finally {
      reopen();
    }
  }

  /**
   * Waits until this node's log reaches the index of the snapshot that is about to be installed.
   * SOFAJRaft 1.4.1 discards a log that ends before the snapshot. The leader would then resend
   * entries from before the snapshot, and this node would reject them as conflicts.
   */
  private void awaitLog(long index) {
    while (!stopping
        && parts.database().replica().givenIndex() < index
        && parts.database().log().status().role() != LogStatus.Role.STOPPED) {
      rebuild.awaitLog(parts.database().replica().givenIndex(), index);
    }
  }

  /** Reopens the components, and keeps retrying: a busy port or a full disk may be temporary. */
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
   * Stops the node gracefully: transfers leadership, answers pending requests, and releases all
   * resources. Idempotent.
   */
  public void stop() {
    stop(Node::stop);
  }

  /**
   * Simulates a killed process for tests: disconnects the clients first, and does not transfer
   * leadership. Idempotent.
   */
  public void kill() {
    stop(Node::kill);
  }

  private void stop(Consumer<Node> how) {
    stopping = true;
    recorder.close();
    // First wait for the thread that replaces a damaged database, because it may be reopening the
    // components that are stopped below.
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
