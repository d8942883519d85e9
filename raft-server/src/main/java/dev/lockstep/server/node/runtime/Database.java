package dev.lockstep.server.node.runtime;

import dev.lockstep.server.apply.Replica;
import dev.lockstep.server.backup.Archive;
import dev.lockstep.server.backup.ArchivedDatabases;
import dev.lockstep.server.backup.CommittedLog;
import dev.lockstep.server.backup.SpoolCleanup;
import dev.lockstep.server.client.DatabaseService;
import dev.lockstep.server.lock.AlarmThread;
import dev.lockstep.server.log.RecoveringLog;
import dev.lockstep.server.log.RepeatedTask;
import dev.lockstep.server.log.ReplicatedLog;
import dev.lockstep.server.net.DatabaseClients;
import dev.lockstep.server.node.LogFactory;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeHealth;
import dev.lockstep.server.node.NodeStatus;
import dev.lockstep.server.node.ProductVersion;
import dev.lockstep.server.node.directory.DataDirectory;
import dev.lockstep.server.node.membership.Claims;
import dev.lockstep.server.node.membership.FormatUpgrader;
import dev.lockstep.server.node.membership.MemberChanges;
import dev.lockstep.server.node.membership.Members;
import dev.lockstep.server.node.membership.MembershipProposer;
import dev.lockstep.server.node.membership.MembershipReconciler;
import dev.lockstep.server.node.membership.PeerStatuses;
import dev.lockstep.server.node.membership.Successors;
import dev.lockstep.server.node.repair.ConfirmingPeers;
import dev.lockstep.server.node.repair.DivergenceDetector;
import dev.lockstep.server.node.repair.DivergenceSearch;
import dev.lockstep.server.node.repair.FileCheck;
import dev.lockstep.server.node.repair.LeaderStepDown;
import dev.lockstep.server.node.repair.LeadershipHistory;
import dev.lockstep.server.node.repair.StateOrigin;
import dev.lockstep.server.node.repair.VoidingPeers;
import dev.lockstep.server.proposal.FailedDiskGuard;
import dev.lockstep.server.request.DatabasePools;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.request.ServiceOptions;
import dev.lockstep.server.share.Resource;
import dev.lockstep.server.state.MemberList;
import dev.lockstep.server.state.StateDamagedException;
import dev.lockstep.server.state.StateException;
import dev.lockstep.server.state.snapshot.StateCopy;
import dev.lockstep.server.transaction.TransactionRegistry;
import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.runtime.connection.SqliteVersion;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One database while it is open: its replica, its log, its transactions, and the service that
 * answers its clients. {@link HostedDatabase} opens and closes it; the accessors are thread-safe.
 */
public final class Database {
  private static final Logger LOG = LoggerFactory.getLogger(Database.class);

  /** How long a graceful stop waits for pending requests. */
  private static final long DRAIN_MILLIS = 2_000;

  private final DatabaseContext context;
  private final NodeResources node;
  private final NodeConfig config;
  private final DataDirectory directory;
  private final Members members;
  private final ServiceOptions options;
  private final DatabasePools pools;
  private final PeerStatuses statuses;

  // The storage resources, such as the replica. They are closed last, after the resources in {@link
  // #serving} and then {@link #replication}.
  private final CloseStack storage = new CloseStack();
  private final CloseStack replication = new CloseStack();
  private final CloseStack serving = new CloseStack();
  private final CloseStack resources = new CloseStack();

  private Replica replica;
  private StatementAnalyzer analyzer;
  private TopologyPush events;
  private TransactionRegistry transactions;
  private ReplicatedLog log;
  private DivergenceDetector divergence;
  private MembershipProposer proposer;
  private FormatUpgrader formats;
  private Successors successors;
  private Claims claims;
  private MembershipReconciler reconciler;
  private NodeDescription description;
  private ServedDatabase served;
  private DatabaseService service;
  private DatabaseClients clients;

  /** The index that a state which was missing at the start must reach; otherwise 0. */
  private volatile long completeIndex;

  /** The log archive, or null if archiving is off. */
  private Archive archive;

  private Database(DatabaseContext context, NodeResources node) throws SQLException {
    this.node = node;
    this.context = context;
    this.config = context.config();
    this.directory = context.directory();
    this.members = context.members();
    this.options =
        ComponentOptions.service(config, members, directory, SqliteVersion.requireSafe());
    this.statuses = new PeerStatuses(members, config, node.silent);
    this.pools =
        DatabasePools.open(options.limits(), resources.push(node.shares.open()), node.queries);
    // Resources are closed in reverse order, so each thread pool stops before the layer that its
    // tasks use.
    resources.push(storage);
    resources.push(pools::stopTimer);
    resources.push(replication);
    resources.push(pools::stopWorkers);
    resources.push(serving);
  }

  /**
   * Opens the replica, the log, the monitors and the client service. A failure releases them all.
   *
   * @param condemned why the stored state must not be served; null to serve it
   * @throws StateDamagedException if the database file cannot be read
   */
  static Database open(DatabaseContext context, NodeResources node, String condemned)
      throws IOException, SQLException {
    Database database = new Database(context, node);
    try {
      database.openParts(condemned);
      return database;
    } catch (IOException | SQLException | RuntimeException | Error e) {
      database.resources.close();
      throw e;
    }
  }

  private void openParts(String condemned) throws IOException, SQLException {
    openReplica();
    boolean empty = replica.appliedIndex() == 0;
    if (condemned != null) {
      replica.condemn(condemned);
    }
    openLog();
    if (condemned != null) {
      completeIndex = Long.MAX_VALUE;
    } else if (empty) {
      long last = log.lastIndexAtOpening().orElse(0);
      // A node that joins replays the cluster's past, in which there may have been no users.
      completeIndex = last == 0 && members.identity().joined() ? Long.MAX_VALUE : Math.max(1, last);
    }
    openMonitors();
    openService();
    node.bind();
    members.clientPort(node.listener().port());
    clients = resources.push(new DatabaseClients(node.listener(), service, pools.shares()));
    start();
  }

  /** False while a state that was missing or condemned at the start has not been restored. */
  boolean hasState() {
    return replica.appliedIndex() >= completeIndex;
  }

  /**
   * Records that all committed entries are applied. The applied index alone may never show that,
   * because it does not count the entries of elections.
   */
  void caughtUp() {
    if (replica.isTrusted()) {
      completeIndex = 0;
    }
  }

  private void openReplica() throws IOException, SQLException {
    StateCopy.remove(directory.copiesOf(config.database()));
    StateCopy.remove(directory.receivedOf(config.database()));
    replica = storage.push(Replica.open(ComponentOptions.state(config, directory)));
    origin().runsWith(options.sqliteVersion());
    replica.storage().limitWal(config.limits().work().walBytesMax());
    replica.shareWith(node.shares, node.snapshotRate);
    replica.storage().room().watch(directory.logOf(config.database()));
    replica
        .storage()
        .watch(
            storage.push(
                node.disks.watch(
                    directory.logOf(config.database()), directory.stateOf(config.database()))));
    analyzer = storage.push(StatementAnalyzer.open(replica.currentFile()));
    events =
        new TopologyPush(
            options.first() ? config.node() : config.node() + "/" + config.database(),
            analyzer,
            pools.timer());
    checkCluster(replica.members());
    members.membersChanged(replica.members());
    replica.addListener(events);
    transactions =
        replication.push(
            TransactionRegistry.open(
                config.database(),
                replica,
                analyzer,
                config.transactions(),
                System::nanoTime,
                new AlarmThread(config.database())));
    transactions.shareMemory(pools.shares().of(Resource.TRANSACTION_BYTES));
    replica.addListener(members);
    replica.addListener(context.listener());
  }

  private void openLog() throws IOException {
    if (config.archive().isOn()) {
      archive = replication.push(openArchive());
    }
    Path spool = directory.spoolOf(config.database());
    if (!config.archive().uses(spool)) {
      replication.push(SpoolCleanup.remove(spool, pools.timer()));
    }
    Set<Long> skips = replica.skipsAhead();
    long acknowledged = members.acknowledgedIndex(statuses);
    VoidingPeers peers = VoidingPeers.connect(members, statuses, replica);
    ConfirmingPeers confirming =
        new ConfirmingPeers(config.node(), options.sqliteVersion(), members, statuses, replica);
    replica.confirmations().connect(confirming);
    LogFactory logs = context.logs();
    log =
        replication.push(
            RecoveringLog.open(
                config.database(),
                machine ->
                    logs.open(
                        ComponentOptions.log(config, members, directory)
                            .withElectionGuards(acknowledged, members::isNewcomer),
                        machine),
                archive == null ? replica : archive.stateMachine()));
    if (archive != null) {
      archive.logOpened(CommittedLog.of(log, node.clock::now, node.clock::isDoubtful));
    }
    peers.logOpened(log, acknowledged);
    replication.push(confirming.start(log, pools.timer()));
    skips.forEach(index -> QuorumLossRecovery.snapshotAfter(index, replica, log));
  }

  private void openMonitors() throws IOException {
    replication.push(LeaderStepDown.watch(config.node(), replica, log, pools.timer()));
    DivergenceSearch search =
        new DivergenceSearch(
            config,
            replica,
            LeadershipHistory.watch(config.node(), replica, log),
            context.quarantine());
    divergence =
        replication.push(
            new DivergenceDetector(
                config, members, log, replica, transactions::count, search, origin()));
    successors =
        new Successors(members, statuses, log, replica::appliedIndex, transactions.handover());
    proposer = new MembershipProposer(config.database(), log, replica);
    formats = new FormatUpgrader(config, members, replica, proposer, statuses, node.first);
    claims = new Claims(config, members, replica::suspend);
    reconciler =
        replication.push(
            new MembershipReconciler(
                config, members, log, replica, proposer, formats, statuses, claims, successors));
  }

  private StateOrigin origin() {
    return new StateOrigin(directory.originOf(config.database()), config.node());
  }

  private void openService() {
    description =
        new NodeDescription(
            config,
            members,
            log,
            replica,
            options.sqliteVersion(),
            context.measurements(),
            context.history());
    description.add(values -> values.putAll(context.extraStatus().get()));
    description.add(divergence::describe);
    description.add(reconciler::describe);
    if (archive != null) {
      description.add(archive::describe);
    }
    MemberChanges changes =
        new MemberChanges(
            config, members, log, proposer, statuses, successors, node.first, claims, formats);
    served =
        new ServedDatabase(
            options,
            changes,
            log,
            replica,
            transactions,
            analyzer,
            pools,
            node.first,
            node.clock.forDatabase());
    service =
        serving.push(
            new DatabaseService(served, pools, description, statuses, context.measurements()));
    description.add(service::describe);
    description.add(values ->
        Optional.ofNullable(node.first.cluster())
            .ifPresent(cluster -> cluster.describe(served.isFirst(), values)));
  }

  /** Starts the background work. */
  private void start() {
    description.add(clients::describe);

    divergence.start();
    reconciler.start();
    resources.push(
        new FailedDiskGuard(served, statuses, clients::disconnectWaiting, node.disks.timer()));
    RepeatedTask.schedule(
        pools.timer(),
        FileCheck.INTERVAL_MILLIS,
        "the check of the files",
        new FileCheck(
            directory.logOf(config.database()),
            log,
            replica,
            reason -> context.whenLogIsLost().accept(this, reason)));
    Runnable pushTopology = () -> clients.push(service.topology());
    members.replaceListener(() -> {
      log.name(members.forLog());
      pushTopology.run();
      divergence.start();
    });
    if (!options.first()) {
      node.first.learnUsers(pools.timer());
    }
    events.to(pushTopology);
    pushTopology.run();
  }

  PeerStatuses statuses() {
    return statuses;
  }

  DatabaseClients clients() {
    return clients;
  }

  public ServedDatabase served() {
    return served;
  }

  public DatabaseService service() {
    return service;
  }

  private Archive openArchive() throws IOException {
    return Archive.open(
        replica,
        config
            .archive()
            .ofNode(
                ArchivedDatabases.pathOf(
                    config.cluster(),
                    config.databaseId(),
                    config.node() + "-" + members.identity().incarnation()),
                directory.spoolOf(config.database())),
        config.cluster(),
        config.database(),
        config.node(),
        options.sqliteVersion(),
        ProductVersion.get());
  }

  /**
   * Throws if the database file belongs to a different cluster than the data directory that
   * contains it, as happens if the file was copied from another cluster.
   *
   * @param stored the member list from the database file, which includes the cluster id
   */
  private void checkCluster(MemberList stored) {
    if (!members.identity().accepts(stored.clusterId())) {
      throw new StateException(
          "the state belongs to the cluster with id "
              + stored.clusterId()
              + ", the data directory to that with id "
              + members.identity().clusterId());
    }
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

  public NodeStatus status() {
    return description.status();
  }

  public NodeHealth health(int lagMillisMax) {
    return NodeHealth.of(log, replica, lagMillisMax);
  }

  /**
   * Stops the membership reconciler. Call before transferring leadership, because a running
   * membership change needs this node to be the leader.
   */
  private void stopReconciler() {
    try {
      reconciler.close();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Transfers the leadership, so that clients are redirected instead of disconnected. */
  private void transferLeadership() {
    if (!log.status().leads() || members.isAlone()) {
      return;
    }
    CountDownLatch done = new CountDownLatch(1);
    successors.transfer("", failure -> done.countDown());
    try {
      if (!done.await(4L * config.electionTimeoutMillis(), TimeUnit.MILLISECONDS)) {
        LOG.warn("the leadership of {} was not handed over in time", config.node());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Lets a restore reach the last moment of a database that is stopped or dropped. */
  private void prepareArchive() {
    if (archive != null) {
      archive.prepareClose();
    }
  }

  /** Lets short transactions end, gives up the leadership, and answers all pending requests. */
  private void drain() {
    transactions.handover().begin(log);
    prepareArchive();
    stopReconciler();
    transferLeadership();
    service.refuseRequests();
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(DRAIN_MILLIS);
    while (service.openRequests() > 0 && System.nanoTime() - deadline < 0) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
    }
    // Closing the log fails the remaining writes while their clients are still connected.
    log.close();
  }

  /** Transfers the leadership, answers pending requests, and releases everything. */
  void stop() {
    try {
      drain();
    } finally {
      resources.close();
    }
  }

  /** Disconnects the clients at once, transfers no leadership, and releases everything. */
  void kill() {
    try {
      clients.close();
      prepareArchive();
      log.abandon();
    } finally {
      resources.close();
    }
  }
}
