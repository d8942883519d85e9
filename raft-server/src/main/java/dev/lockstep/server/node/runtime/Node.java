package dev.lockstep.server.node.runtime;

import dev.lockstep.server.apply.Replica;
import dev.lockstep.server.apply.ReplicaListener;
import dev.lockstep.server.backup.Archive;
import dev.lockstep.server.backup.FormerSpool;
import dev.lockstep.server.client.DatabaseService;
import dev.lockstep.server.lock.AlarmThread;
import dev.lockstep.server.log.RecoveringLog;
import dev.lockstep.server.log.ReplicatedLog;
import dev.lockstep.server.metrics.Measurements;
import dev.lockstep.server.net.ClientListener;
import dev.lockstep.server.node.LogFactory;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeHealth;
import dev.lockstep.server.node.NodeStartException;
import dev.lockstep.server.node.NodeStatus;
import dev.lockstep.server.node.ProductVersion;
import dev.lockstep.server.node.directory.DataDirectory;
import dev.lockstep.server.node.membership.ClockSkewMonitor;
import dev.lockstep.server.node.membership.FormatUpgrader;
import dev.lockstep.server.node.membership.MemberChanges;
import dev.lockstep.server.node.membership.Members;
import dev.lockstep.server.node.membership.MembershipProposer;
import dev.lockstep.server.node.membership.MembershipReconciler;
import dev.lockstep.server.node.membership.PeerStatuses;
import dev.lockstep.server.node.repair.CondemnedLeader;
import dev.lockstep.server.node.repair.DivergenceDetector;
import dev.lockstep.server.node.repair.DivergenceSearch;
import dev.lockstep.server.node.repair.LedTerms;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.state.MemberList;
import dev.lockstep.server.state.NewerFormatException;
import dev.lockstep.server.state.StateDamagedException;
import dev.lockstep.server.state.StateException;
import dev.lockstep.server.state.snapshot.CondemnedStates;
import dev.lockstep.server.state.snapshot.StateCopy;
import dev.lockstep.server.thread.DaemonThreads;
import dev.lockstep.server.transaction.TransactionRegistry;
import dev.lockstep.sql.analysis.StatementAnalyzer;
import dev.lockstep.sql.connection.SqliteVersion;
import java.io.IOException;
import java.net.BindException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a node consists of while it is open: the log, the database, and the front door for clients.
 * Opened whole or not at all. Safe for use by several threads.
 */
public final class Node implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Node.class);

  /** How long a graceful stop waits for answers that are on their way. */
  private static final long DRAIN_MILLIS = 2_000;

  private final NodeConfig config;
  private final Members members;
  private final Supplier<Map<String, String>> more;
  private final Measurements measurements;

  /** What was taken, to be given back in the opposite order. */
  private final Deque<AutoCloseable> taken = new ArrayDeque<>();

  private Replica replica;
  private TransactionRegistry transactions;
  private ReplicatedLog log;

  /** Null if the node does not archive. */
  private Archive archive;

  private DivergenceDetector watch;
  private MembershipReconciler keeper;
  private DatabaseService service;

  private ClientListener frontDoor;
  private NodeDescription description;

  private String sqliteVersion;
  private boolean stopped;

  private Node(
      NodeConfig config,
      Members members,
      Supplier<Map<String, String>> more,
      Measurements measurements) {
    this.config = config;
    this.members = members;
    this.more = more;
    this.measurements = measurements;
  }

  /**
   * Opens the parts; clients are accepted when it returns, but a leader may not be known yet.
   *
   * @param condemned why the state in the directory is not to be served; null to serve it
   * @param condemnedStates is told where the state has diverged
   * @param listener hears of what happens to the replica, from the beginning on
   * @param more what the status says besides
   * @param measurements is told how long things take
   * @throws StateDamagedException if the database file cannot be read
   * @throws NodeStartException if it cannot start; everything taken is given back then
   */
  public static Node open(
      NodeConfig config,
      DataDirectory directory,
      Members members,
      LogFactory logs,
      String condemned,
      CondemnedStates condemnedStates,
      ReplicaListener listener,
      Supplier<Map<String, String>> more,
      Measurements measurements)
      throws NodeStartException {
    Node parts = new Node(config, members, more, measurements);
    try {
      parts.openParts(directory, logs, condemned, condemnedStates, listener);
    } catch (BindException e) {
      parts.giveBack();
      throw new NodeStartException(
          NodeStartException.Reason.ADDRESS_NOT_AVAILABLE, e.getMessage(), e);
    } catch (StateDamagedException e) {
      parts.giveBack();
      throw e;
    } catch (NewerFormatException e) {
      parts.giveBack();
      throw new NodeStartException(
          NodeStartException.Reason.NEWER_FORMAT,
          "node " + config.node() + " cannot start: " + e.getMessage(),
          e);
    } catch (IOException | SQLException | RuntimeException e) {
      parts.giveBack();
      throw new NodeStartException(
          NodeStartException.Reason.FAILED,
          "node " + config.node() + " cannot start: " + e.getMessage(),
          e);
    }
    LOG.info(
        "node {} of cluster {} serves database {} at {}:{}",
        config.node(),
        config.cluster(),
        config.database(),
        PartOptions.bindHost(config),
        parts.clientPort());
    return parts;
  }

  private void openParts(
      DataDirectory directory,
      LogFactory logs,
      String condemned,
      CondemnedStates condemnedStates,
      ReplicaListener listener)
      throws IOException, SQLException {
    sqliteVersion = SqliteVersion.requireSafe();
    StateCopy.remove(directory.copiesOf(config.database()));
    StateCopy.remove(directory.receivedOf(config.database()));
    replica = took(Replica.open(PartOptions.state(config, directory)));
    replica.room().watch(directory.logOf(config.database()));
    StatementAnalyzer analyzer = took(StatementAnalyzer.open(replica.currentFile()));
    ScheduledThreadPoolExecutor timer = newTimer();
    took(() -> stop(timer));
    TopologyPush events = new TopologyPush(config.node(), analyzer, timer);
    checkCluster(replica.members());
    members.membersChanged(replica.members());
    replica.addListener(events);
    transactions =
        took(
            TransactionRegistry.open(
                config.database(),
                replica,
                analyzer,
                config.transactions(),
                System::nanoTime,
                new AlarmThread(config.database())));
    replica.addListener(members);
    replica.addListener(listener);
    if (condemned != null) {
      replica.condemn(condemned);
    }
    if (config.archive().isOn()) {
      archive = took(openArchive(directory));
    }
    Path spool = directory.spoolOf(config.database());
    if (!config.archive().uses(spool)) {
      took(FormerSpool.remove(spool, timer));
    }
    Set<Long> skips = replica.skipsAhead();
    PeerStatuses statuses = new PeerStatuses(members, config.security());
    long acknowledged = members.acknowledgedIndex(statuses);
    log =
        took(
            RecoveringLog.open(
                config.database(),
                machine ->
                    logs.open(
                        PartOptions.log(config, members, directory).withAcknowledged(acknowledged),
                        machine),
                archive == null ? replica : archive.stateMachine()));
    skips.forEach(index -> QuorumLossRecovery.snapshotAfter(index, replica, log));
    took(CondemnedLeader.watch(config.node(), replica, log, timer));
    DivergenceSearch search =
        new DivergenceSearch(
            config, replica, LedTerms.watch(config.node(), replica, log), condemnedStates);
    watch =
        took(new DivergenceDetector(config, members, log, replica, transactions::count, search));
    MembershipProposer ledger = new MembershipProposer(config.database(), log, replica);
    keeper =
        took(
            new MembershipReconciler(
                config,
                members,
                log,
                replica,
                ledger,
                new FormatUpgrader(
                    config, members.identity().clusterId(), replica, ledger, statuses),
                statuses));
    description = new NodeDescription(config, members, log, replica, sqliteVersion, measurements);
    description.add(values -> values.putAll(more.get()));
    description.add(watch::describe);
    description.add(keeper::describe);
    if (archive != null) {
      description.add(archive::describe);
    }
    service =
        took(
            new DatabaseService(
                new ServedDatabase(
                    PartOptions.service(config, members, directory, sqliteVersion),
                    new MemberChanges(config, members, log, ledger, statuses),
                    log,
                    replica,
                    transactions,
                    analyzer,
                    timer),
                description,
                statuses,
                measurements));
    description.add(service::describe);
    frontDoor = took(ClientListener.open(PartOptions.frontDoor(config), service));
    description.add(frontDoor::describe);
    members.clientPort(frontDoor.port());
    took(new ClockSkewMonitor(
            config, members, log, statuses, service.clock(), replica::appliedIndex))
        .start();
    watch.start();
    keeper.start();
    members.replaceListener(
        () -> {
          log.name(members.forLog());
          frontDoor.push(service.topology());
          watch.start();
        });
    events.to(() -> frontDoor.push(service.topology()));
    frontDoor.push(service.topology());
  }

  private Archive openArchive(DataDirectory directory) throws IOException {
    return Archive.open(
        replica,
        config
            .archive()
            .ofNode(
                config.cluster() + "/" + config.node() + "-" + members.identity().incarnation(),
                directory.spoolOf(config.database())),
        config.cluster(),
        config.database(),
        config.node(),
        sqliteVersion,
        ProductVersion.get());
  }

  public TransactionRegistry transactions() {
    return transactions;
  }

  public Replica replica() {
    return replica;
  }

  public ReplicatedLog log() {
    return log;
  }

  private <T extends AutoCloseable> T took(T resource) {
    taken.push(resource);
    return resource;
  }

  /** A state that was copied here from another cluster is not to be mixed with this one's. */
  private void checkCluster(MemberList stored) {
    if (!members.identity().accepts(stored.clusterId())) {
      throw new StateException(
          "the state belongs to the cluster with id "
              + stored.clusterId()
              + ", the data directory to that with id "
              + members.identity().clusterId());
    }
  }

  private static ScheduledThreadPoolExecutor newTimer() {
    ScheduledThreadPoolExecutor timer =
        new ScheduledThreadPoolExecutor(1, DaemonThreads.factory("lockstep-timer"));
    timer.setRemoveOnCancelPolicy(true);
    timer.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    return timer;
  }

  private static void stop(ScheduledThreadPoolExecutor timer) throws InterruptedException {
    timer.shutdown();
    if (!timer.awaitTermination(DRAIN_MILLIS, TimeUnit.MILLISECONDS)) {
      timer.shutdownNow();
    }
  }

  /** The port that clients are accepted at. */
  public int clientPort() {
    return frontDoor.port();
  }

  /** The node's file with the replicated state, to be looked at when the node is stopped. */
  public Path databaseFile() {
    return replica.currentFile();
  }

  public NodeStatus status() {
    return description.status();
  }

  public NodeHealth health(int lagMillisMax) {
    return NodeHealth.of(log, replica, lagMillisMax);
  }

  /**
   * Stops gracefully: the leadership is handed over, pending requests are answered, everything is
   * given back. Idempotent.
   */
  public synchronized void stop() {
    if (stopped) {
      return;
    }
    LOG.info("node {} stops", config.node());
    frontDoor.stopAccepting();
    stopKeeper();
    handOver();
    service.refuseRequests();
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(DRAIN_MILLIS);
    while (service.openRequests() > 0 && System.nanoTime() - deadline < 0) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
    }
    // Fails what is left, so that it is answered before the front door closes.
    log.close();
    giveBack();
  }

  /** It could be in the middle of a change, for which the leadership is needed. */
  private void stopKeeper() {
    try {
      keeper.close();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Clients go on with the new leader, told by its name, instead of finding a closed door. */
  private void handOver() {
    if (!log.status().leads() || members.isAlone()) {
      return;
    }
    CountDownLatch done = new CountDownLatch(1);
    log.transferLeadership("", failure -> done.countDown());
    try {
      if (!done.await(4L * config.electionTimeoutMillis(), TimeUnit.MILLISECONDS)) {
        LOG.warn("the leadership of {} was not handed over in time", config.node());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Stops like a process that is killed, as far as that is possible within one: clients are cut off
   * first, no leadership is handed over. For tests. Idempotent.
   */
  public synchronized void kill() {
    if (stopped) {
      return;
    }
    frontDoor.close();
    log.abandon();
    giveBack();
  }

  /** Same as {@link #stop}. */
  @Override
  public void close() {
    stop();
  }

  /** Gives back what was taken, the last first; one that fails does not keep the others. */
  private void giveBack() {
    stopped = true;
    while (!taken.isEmpty()) {
      AutoCloseable resource = taken.pop();
      try {
        resource.close();
      } catch (Exception e) {
        if (e instanceof InterruptedException) {
          Thread.currentThread().interrupt();
        }
        LOG.warn("node {}: {} did not close", config.node(), resource, e);
      }
    }
  }
}
