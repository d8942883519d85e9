package dev.lockstep.server.node;

import dev.lockstep.server.log.jraft.JRaftLog;
import dev.lockstep.server.log.jraft.transport.PeerAccess;
import dev.lockstep.server.log.jraft.transport.PeerFilter;
import dev.lockstep.server.metrics.Measurements;
import dev.lockstep.server.node.membership.Incarnations;
import dev.lockstep.server.node.membership.Members;
import dev.lockstep.server.node.placement.Placement;
import dev.lockstep.server.node.runtime.Database;
import dev.lockstep.server.node.runtime.Databases;
import dev.lockstep.server.node.runtime.HistoryRecorder;
import dev.lockstep.server.node.runtime.HostedDatabase;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * A running node. A failed start releases all resources. Methods that concern one database mean the
 * first. Thread-safe.
 */
public final class LockstepNode implements AutoCloseable {
  private final Databases databases;
  private final Placement placement;
  private final HistoryRecorder recorder;

  private LockstepNode(Databases databases) {

    this.databases = databases;
    this.placement = Placement.attachTo(databases);
    this.recorder = new HistoryRecorder(databases);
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
          PeerAccess known = access.among(members.lineage(), new Incarnations(members));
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
    Databases databases = Databases.open(config, logs, measurements);
    LockstepNode node = null;
    try {
      node = new LockstepNode(databases);
      databases.start();
      return node;
    } catch (RuntimeException e) {
      if (node != null) {
        node.placement.close();
      }
      databases.kill();
      throw e;
    }
  }

  /** Returns this node's copies of the cluster's databases. */
  public Databases databases() {
    return databases;
  }

  private Database first() {
    return databases.first().latest();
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
    return databases.clientPort();
  }

  /**
   * Returns the path of the node's SQLite file, which can be inspected after the node has stopped.
   */
  public Path databaseFile() {
    return first().replica().currentFile();
  }

  public NodeStatus status() {
    return first().status();
  }

  /**
   * Checks the node's health with a blocking read-index request. While the first database is out of
   * service or has no leader, another one decides whether the node is ready.
   *
   * @param lagMillisMax how long the node may take to catch up; 0 to skip the request
   */
  public NodeHealth health(int lagMillisMax) {
    NodeHealth health = healthOfDatabases(lagMillisMax);
    // A restart would only interrupt a repair.
    return databases.first().trouble().isPresent()
        ? new NodeHealth(true, health.ready(), health.reasons())
        : health;
  }

  private NodeHealth healthOfDatabases(int lagMillisMax) {
    Database first = first();
    Database serving =
        databases.all().stream()
            .flatMap(hosted -> hosted.current().stream())
            .filter(open ->
                open.served().unavailable() == null && !open.log().status().leader().isEmpty())
            .findFirst()
            .orElse(first);
    if (serving.served().isFirst()) {
      return serving.health(lagMillisMax);
    }
    NodeHealth ofFirst = first.health(0);
    List<String> reasons = new ArrayList<>(List.of("the first database is not served"));
    reasons.addAll(ofFirst.reasons());
    return new NodeHealth(ofFirst.live(), serving.health(lagMillisMax).ready(), reasons);
  }

  /** Whether a statement that cannot be cancelled blocks the node, so that only a restart helps. */
  public boolean isHanging() {
    return databases.all().stream()
        .map(HostedDatabase::latest)
        .anyMatch(database -> database != null && database.transactions().isHanging());
  }

  /** Whether the node has stopped serving, because its data directory is now another one. */
  public boolean isDisplaced() {
    return databases.isDisplaced();
  }

  /**
   * Marks this node's database as incorrect and starts replacing it with a copy from another node,
   * unless that is already under way. Meanwhile the node votes and acknowledges entries, but serves
   * no clients.
   *
   * @param reason what is wrong, for the status and the log
   */
  public void rebuild(String reason) {
    databases.first().rebuild(reason);
  }

  /**
   * Stops the node gracefully: transfers leadership, answers pending requests, and releases all
   * resources. Idempotent.
   */
  public void stop() {
    stop(databases::stop);
  }

  /**
   * Simulates a killed process for tests: disconnects the clients first, and does not transfer
   * leadership. Idempotent.
   */
  public void kill() {
    stop(databases::kill);
  }

  private void stop(Runnable how) {
    recorder.close();
    placement.close();
    how.run();
  }

  /** Same as {@link #stop}. */
  @Override
  public void close() {
    stop();
  }
}
