package dev.lockstep.server.log.jraft;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.core.State;
import com.alipay.sofa.jraft.entity.EnumOutter.ErrorType;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.error.RaftException;
import com.alipay.sofa.jraft.util.ThreadId;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.lockstep.server.disk.CopyDisks;
import dev.lockstep.server.disk.TransferThrottle;
import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.log.LogFailure.Kind;
import dev.lockstep.server.log.LogMembers;
import dev.lockstep.server.log.LogOptions;
import dev.lockstep.server.log.LogStatus;
import dev.lockstep.server.log.Proposal;
import dev.lockstep.server.log.RepeatedTask;
import dev.lockstep.server.log.ReplicatedLog;
import dev.lockstep.server.log.StateMachine;
import dev.lockstep.server.log.jraft.internals.ApplyThread;
import dev.lockstep.server.log.jraft.internals.EngineFields;
import dev.lockstep.server.log.jraft.internals.EngineSettings;
import dev.lockstep.server.log.jraft.internals.EngineVersion;
import dev.lockstep.server.log.jraft.internals.FailedStart;
import dev.lockstep.server.log.jraft.internals.GroupThreads;
import dev.lockstep.server.log.jraft.internals.RaftNode;
import dev.lockstep.server.log.jraft.internals.ReplyThreads;
import dev.lockstep.server.log.jraft.internals.TaskQueue;
import dev.lockstep.server.log.jraft.request.EngineFailures;
import dev.lockstep.server.log.jraft.request.PendingProposal;
import dev.lockstep.server.log.jraft.request.PendingProposals;
import dev.lockstep.server.log.jraft.request.PendingReads;
import dev.lockstep.server.log.jraft.request.ProposalBatcher;
import dev.lockstep.server.log.jraft.request.ReadIndexBatcher;
import dev.lockstep.server.log.jraft.snapshot.SnapshotRepair;
import dev.lockstep.server.log.jraft.storage.EngineStorage;
import dev.lockstep.server.log.jraft.storage.LogFormats;
import dev.lockstep.server.log.jraft.transport.MemberOptions;
import dev.lockstep.server.log.jraft.transport.PeerAccess;
import dev.lockstep.server.log.jraft.transport.PeerGreeting;
import dev.lockstep.server.log.jraft.transport.PeerQuestions;
import dev.lockstep.server.log.jraft.transport.PeerServer;
import dev.lockstep.server.log.jraft.transport.Peers;
import dev.lockstep.server.log.jraft.transport.RaftRpcClient;
import dev.lockstep.server.thread.DaemonThreads;
import io.netty.channel.EventLoop;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A member of a SOFAJRaft group. Thread-safe. The state machine must not call {@link #close}, which
 * waits for it.
 *
 * <p>The engine sometimes drops proposals and reads, for example during shutdown or when a pool
 * rejects a task. This class tracks each until it completes, and fails the remainder on close.
 */
public final class JRaftLog implements ReplicatedLog {
  private static final Logger LOG = LoggerFactory.getLogger(JRaftLog.class);

  private static final long SWEEP_MILLIS = 500;

  /** How long closing the log waits for pending proposals to complete. */
  private static final long DRAIN_MILLIS = 1_000;

  private static final long THREAD_IDLE_SECONDS = 30;

  /**
   * When the leader's process dies, the followers take turns at starting an election. This many
   * turns fit into one election timeout.
   */
  private static final int TURNS_IN_ELECTION_TIMEOUT = 3;

  /** How much longer a member with a failed disk waits before it stands, so that others win. */
  private static final int FAILED_DISK_DELAY_MILLIS = 5_000;

  /** The same for a hung log. SOFAJRaft would wait for it on a timer that all groups share. */
  private static final int HUNG_LOG_DELAY_MILLIS = 3_600_000;

  private final LogOptions options;
  private final Peers peers;
  private final StatusTracker statusTracker = new StatusTracker();
  private final PendingProposals proposals;
  private final PendingReads reads = new PendingReads();
  private final ScheduledThreadPoolExecutor background;
  private final ThreadPoolExecutor copier;
  private final StateMachine machine;
  private final CopyDisks disks;
  private final TransferThrottle throttle;
  private final PeerServer server;
  private final EngineCallbacks callbacks;
  private final EngineStorage storage;
  private final RaftNode node;
  private final AdminTasks tasks;
  private final ConfigurationChanges configuration;
  private final LeadershipChanges leadership;
  private final FollowerMonitor followers;

  /** Used only by the thread that runs {@link #sweep}. */
  private final ReplicationWatchdog watchdog;

  private final SnapshotRepair snapshotRepair;
  private final Acknowledgements acknowledgements = new Acknowledgements();

  private final RaftRpcClient connections;
  private final EventLoop timer;
  private final ReadIndexBatcher readBatcher;
  private final Runnable whenPeerCloses;
  private final AtomicBoolean closing = new AtomicBoolean();
  private final CountDownLatch closed = new CountDownLatch(1);

  /**
   * Whether new requests are rejected. Set during shutdown, when SOFAJRaft might silently drop
   * proposals.
   */
  private volatile boolean refusing;

  private JRaftLog(LogOptions options, StateMachine machine, PeerAccess access) throws IOException {
    this.options = options;
    this.machine = machine;
    this.disks = machine.disks();
    this.throttle = new TransferThrottle(options.snapshots().bytesPerSecond());
    this.peers = new Peers(options);
    this.proposals =
        new PendingProposals(
            options.proposalsMax(),
            new ProposalBatcher(this::enqueue, this::after, System::nanoTime));
    this.server =
        PeerServer.acquire(peers.self().getEndpoint(), options.cluster(), options.group(), access);
    throttle.shareRate(server.snapshotRate(options.snapshots().bytesPerSecond()));
    GroupThreads.retain(options.qualifiedGroup());
    this.background =
        new ScheduledThreadPoolExecutor(
            1, DaemonThreads.factory("lockstep-log-" + options.group()));
    this.tasks = new AdminTasks(options, background);
    this.copier =
        new ThreadPoolExecutor(
            1,
            1,
            THREAD_IDLE_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            DaemonThreads.factory("lockstep-snapshot-" + options.group()));
    copier.allowCoreThreadTimeOut(true);
    this.storage = new EngineStorage(options, machine);
    this.callbacks =
        new EngineCallbacks(
            machine,
            storage,
            peers,
            statusTracker,
            copier,
            options.snapshots(),
            this::takeDueSnapshot);
    this.node =
        new RaftNode(
            options.qualifiedGroup(),
            peers.self(),
            storage::term,
            options.acknowledgedIndex(),
            () -> options.abstains().getAsBoolean() || disks.log().isHung());
    storage.allowOwnVoteIf(node::mayStand);
    node.declineLeadershipIf(() -> !disks.failure().isEmpty());
    storage.beforeFirstApply(() -> ApplyThread.replace(node, "lockstep-apply-" + options.group()));
    this.configuration = new ConfigurationChanges(options, node, tasks, this::replicators);
    this.leadership = new LeadershipChanges(options, node, peers, statusTracker);
    MemberOptions engine = engineOptions();
    this.watchdog = new ReplicationWatchdog(node, engine);
    start(engine);
    engine.started(this::electionDelayMillis);
    node.forgetAssumedCommits();
    this.snapshotRepair = new SnapshotRepair(storage.snapshots(), machine, node, copier);
    ReplyThreads.endWhenIdle(node);
    this.connections = engine.client();
    this.followers = new FollowerMonitor(options, node, peers, connections, acknowledgements);
    this.timer = connections.eventLoop();
    this.readBatcher = new ReadIndexBatcher(node, timer);
    callbacks.whenApplied(readBatcher::applied);
    if (options.beginning() == LogOptions.Beginning.ALONE) {
      Status alone = node.goOnAlone();
      LOG.warn(
          "resetting the Raft configuration to the single voter {}: {}", options.member(), alone);
    }
    LeaderFailureDetector failureDetector =
        new LeaderFailureDetector(
            this::status,
            this::startElection,
            peers,
            background,
            options.electionTimeoutMillis() / TURNS_IN_ELECTION_TIMEOUT);
    this.whenPeerCloses = failureDetector::connectionClosed;
    server.addWhenClosed(whenPeerCloses);
    server.questions().answerWith(options.group(), machine);
    callbacks.started(node::onError);
    storage.log().whenBroken(this::stopMember);
    RepeatedTask.schedule(background, SWEEP_MILLIS, "the periodic check of the log", this::sweep);
  }

  /**
   * Starts the member, which loads its snapshot, replays its log and takes part in elections. The
   * state machine may be called before this method returns.
   *
   * @throws IOException if the address cannot be listened on, or the member's files cannot be used
   */
  public static JRaftLog open(LogOptions options, StateMachine machine) throws IOException {
    return open(options, machine, PeerAccess.OPEN);
  }

  /**
   * Reads from a peer's status the last index that {@code member} has acknowledged to that peer.
   *
   * @param values the peer's output of {@link #describe}
   * @return the index, or 0 if unknown
   */
  public static long acknowledgedIn(Map<String, String> values, LogMembers.Address member) {
    return Acknowledgements.indexIn(
        values.getOrDefault("log.acknowledged", ""),
        Peers.peers(List.of(member)).get(0).toString());
  }

  /** Like {@link #open(LogOptions, StateMachine)}, with access settings for peer connections. */
  public static JRaftLog open(LogOptions options, StateMachine machine, PeerAccess access)
      throws IOException {
    EngineVersion.check();
    EngineSettings.apply();
    Files.createDirectories(options.directory());
    new LogFormats(options.directory()).upgrade();
    EngineFields.findAll();
    return new JRaftLog(options, machine, access);
  }

  /**
   * Installs a newer snapshot in a closed member, as if the leader had sent it. The replacement is
   * atomic, even across a crash.
   *
   * @param state the directory with the state machine's files, which are moved into the snapshot
   * @param index the last log index that the snapshot includes
   * @param members the Raft configuration at that index
   * @throws IOException if the existing snapshot is at least as new, or an I/O error occurs
   */
  public static void replaceSnapshot(
      LogOptions options, Path state, long index, long term, LogMembers members)
      throws IOException {
    SnapshotReplacement.run(options, state, index, term, members);
  }

  private MemberOptions engineOptions() {
    PeerId self = peers.self();
    PeerGreeting greeting =
        new PeerGreeting(options.cluster(), options.group(), self.getIp(), self.getPort());
    MemberOptions engine =
        new MemberOptions(options.qualifiedGroup(), server, greeting, node::mayStand);
    EngineOptions.fill(engine, options, peers, callbacks, storage, throttle);
    return engine;
  }

  /** Starts SOFAJRaft, or releases everything if it does not start. */
  private void start(MemberOptions engine) throws IOException {
    Throwable cause;
    try {
      if (node.init(engine)) {
        return;
      }
      cause = storage.refusal() != null ? storage.refusal() : callbacks.failure();
    } catch (RuntimeException | Error e) {
      LOG.error("SOFAJRaft failed to start from {}", options.directory(), e);
      cause = e;
    }
    machine.closing();
    FailedStart.prepareShutdown(node);
    shutDown();
    throw new IOException(
        "member %s of %s cannot start from %s: %s"
            .formatted(
                options.member(),
                options.group(),
                options.directory(),
                cause == null ? "see the errors that were logged" : cause.getMessage()),
        cause);
  }

  /** Stops the member asynchronously, because the caller may hold locks that other threads need. */
  private void stopMember(String reason) {
    RaftException failure =
        new RaftException(ErrorType.ERROR_TYPE_LOG, RaftError.EIO, "%s", reason);
    CompletableFuture.runAsync(() -> node.onError(failure));
  }

  private void sweep() {
    watchdog.poll();
    configuration.poll();
    reads.failLate();
    readBatcher.beginIfDue();
    proposals.sweep();
    followers.poll();
    leadership.refreshStatus();
    snapshotRepair.poll();
  }

  private int electionDelayMillis() {
    if (disks.failure().isEmpty() || node.getNodeState() != State.STATE_FOLLOWER) {
      return 0;
    }
    return disks.log().isHung() ? HUNG_LOG_DELAY_MILLIS : FAILED_DISK_DELAY_MILLIS;
  }

  /** Starts an election, unless the log is closing or the disk is full. */
  private long startElection(long term) {
    if (refusing || !callbacks.hasRoom() || !node.mayStand()) {
      return term;
    }
    return leadership.startElection(term);
  }

  /** Returns the underlying SOFAJRaft node, for tests. */
  RaftNode member() {
    return node;
  }

  /**
   * Returns the handles of SOFAJRaft's replicators, each of which sends log entries to one
   * follower. Only a leader has replicators.
   */
  List<ThreadId> replicators() {
    return connections.replicators().listReplicators();
  }

  @Override
  public void propose(long term, Proposal proposal) {
    LogStatus status = statusTracker.get();
    if (refusing || status.role() == LogStatus.Role.STOPPED) {
      proposal.failed(EngineFailures.stopped("the log of " + options.group() + " is closed"));
      return;
    }
    if (!status.leads() || status.term() != term) {
      proposal.failed(new LogFailure(Kind.NOT_LEADER, "does not lead term " + term));
      return;
    }
    append(term, proposal);
  }

  /**
   * Submits a proposal to the Raft log. This method does not check that this member is the leader,
   * because SOFAJRaft does.
   */
  public void append(long term, Proposal proposal) {
    PendingProposal open = proposals.add(term, proposal);
    if (open == null) {
      proposal.failed(
          new LogFailure(Kind.BUSY, options.proposalsMax() + " commands wait for consensus"));
      return;
    }
    if (refusing) {
      // A concurrent close may have missed this proposal when it failed the pending ones.
      open.fail(EngineFailures.stopped("the log of " + options.group() + " is closed"));
      return;
    }
    proposals.pass(open);
  }

  /**
   * Runs a task after a delay. Uses the event loop, because the {@link #background} thread may be
   * blocked on SOFAJRaft's locks.
   */
  private void after(long nanos, Runnable task) {
    try {
      var unused = timer.schedule(task, nanos, TimeUnit.NANOSECONDS);
    } catch (RejectedExecutionException | OutOfMemoryError e) {
      LOG.debug("cannot schedule the timer; the next sweep submits the proposals", e);
    }
  }

  private void enqueue(List<PendingProposal> group) {
    TaskQueue.enqueue(node, group, open -> connections.announce(open.command.length));
  }

  @Override
  public void readIndex(ReadIndexCompletion completion) {
    PendingReads.OpenRead read = reads.add(completion);
    if (refusing || statusTracker.get().role() == LogStatus.Role.STOPPED) {
      read.end(-1, EngineFailures.stopped("the log of " + options.group() + " is closed"));
      return;
    }
    readBatcher.add(read);
  }

  @Override
  public void leasedReadIndex(ReadIndexCompletion completion) {
    long index = refusing || !statusTracker.get().leads() ? -1 : node.leasedIndex();
    if (index < 0) {
      readIndex(completion);
      return;
    }
    if (readBatcher.isApplied(index)) {
      completion.completed(index, null);
    } else {
      readBatcher.whenApplied(index, List.of(reads.add(completion)));
    }
    if (node.lease().takeRenewal()) {
      readIndex((renewed, failure) -> {});
    }
  }

  @Override
  public ByteBuffer committedCommand(long index) {
    return refusing ? null : node.committedCommand(index);
  }

  @Override
  public void ask(String member, byte[] question, Consumer<Optional<byte[]>> whenDone) {
    // The status names a leader of unknown id by its address.
    PeerId peer = member.contains(":") ? PeerId.parsePeer(member) : peers.peerOf(member);
    if (peer == null) {
      whenDone.accept(Optional.empty());
    } else {
      PeerQuestions.ask(connections, peer.getEndpoint(), question, whenDone);
    }
  }

  @Override
  public LogStatus status() {
    return statusTracker.get();
  }

  @Override
  public Set<String> silentVoters() {
    return followers.silent();
  }

  @Override
  public OptionalLong lastIndexAtOpening() {
    return OptionalLong.of(storage.log().lastIndexAtOpening());
  }

  @Override
  public void describe(Map<String, String> values) {
    storage.log().describe(values);
    try {
      values.put("log.last", String.valueOf(node.getLastLogIndex()));
      values.put("log.committed", String.valueOf(node.getLastCommittedIndex()));
      values.put("log.acknowledged", acknowledgements.toString());
      if (node.lacksAcknowledged()) {
        values.put("log.lost", String.valueOf(options.acknowledgedIndex()));
      }
      storage.snapshots().describe(values);
    } catch (IllegalStateException e) {
      // SOFAJRaft has stopped, so omit the log indexes. The node's status already shows why it
      // stopped.
      LOG.debug("the indexes of {} are not available", options.group(), e);
    }
  }

  @Override
  public void snapshot(Completion completion) {
    // Request the snapshot on the background thread, because the call may block on SOFAJRaft's
    // locks or on its full queue.
    tasks.submit(
        completion, () -> node.snapshot(status -> AdminTasks.complete(completion, status)));
  }

  private void takeDueSnapshot(boolean coversSlowEntries) {
    snapshot(failure -> {
      if (failure == null && coversSlowEntries) {
        tasks.submit(ignored -> {}, node::dropFirstEntry);
      }
    });
  }

  @Override
  public void transferLeadership(String targetMember, Completion completion) {
    tasks.submit(completion, () -> completion.completed(leadership.transfer(targetMember)));
  }

  @Override
  public Optional<LogMembers> members() {
    return configuration.members();
  }

  @Override
  public void changeMembers(LogMembers members, Completion completion) {
    tasks.submit(completion, () -> configuration.change(Peers.configuration(members), completion));
  }

  @Override
  public void name(List<LogOptions.Member> members) {
    peers.name(members);
    connections.verifyClusterIdentity();
    server.repeatHandshake();
  }

  @Override
  public boolean ranOutOfRoom() {
    return storage.isDiskFull();
  }

  @Override
  public void fail(String reason) {
    storage.log().fail(reason);
  }

  @Override
  public LogMembers membersAt(long index) throws IOException {
    return storage.log().membersAt(index);
  }

  @Override
  public void close() {
    close(true);
  }

  @Override
  public void abandon() {
    close(false);
  }

  /**
   * Closes the log, or waits for a concurrent close to finish.
   *
   * @param graceful whether to wait for pending proposals and transfer leadership first
   */
  void close(boolean graceful) {
    if (!closing.compareAndSet(false, true)) {
      Uninterruptibles.awaitUninterruptibly(closed);
      return;
    }
    try {
      if (graceful && statusTracker.get().leads()) {
        drain();
        boolean alone = members().map(known -> known.voters().size() == 1).orElse(false);
        LogFailure failure = alone ? null : leadership.transfer("");
        if (failure != null) {
          LOG.info("{}: the leadership was not handed over: {}", options.group(), failure);
        }
      }
      refusing = true;
      throttle.end();
      machine.closing();
      server.removeWhenClosed(whenPeerCloses);
      storage.snapshots().closing();
      snapshotRepair.close();
      shutDown();
    } finally {
      LogFailure end = new LogFailure(Kind.UNKNOWN, "the log was closed");
      proposals.failAll(end);
      reads.failAll(EngineFailures.stopped("the log was closed"));
      statusTracker.set(new LogStatus(LogStatus.Role.STOPPED, statusTracker.get().term(), ""));
      closed.countDown();
    }
  }

  private void drain() {
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(DRAIN_MILLIS);
    while (proposals.count() > 0 && System.nanoTime() - deadline < 0) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
    }
  }

  private void shutDown() {
    background.shutdown();
    node.shutdown();
    boolean interrupted = false;
    while (true) {
      try {
        node.join();
        break;
      } catch (InterruptedException e) {
        // Keep waiting: the storage must not be closed while SOFAJRaft still uses it. The interrupt
        // flag is restored below.
        interrupted = true;
      }
    }
    copier.shutdown();
    // SOFAJRaft does not wait for the repair of a snapshot.
    Uninterruptibles.awaitTerminationUninterruptibly(copier);
    storage.close();
    GroupThreads.release(options.qualifiedGroup());
    server.release(options.group());
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
