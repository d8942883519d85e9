package dev.lockstep.server.request;

import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.Topology;
import dev.lockstep.server.apply.Replica;
import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.log.LogStatus;
import dev.lockstep.server.log.ReplicatedLog;
import dev.lockstep.server.share.Resource;
import dev.lockstep.server.share.Share;
import dev.lockstep.server.transaction.TransactionRegistry;
import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.value.ClockValue;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.concurrent.ScheduledThreadPoolExecutor;

/**
 * Gives requests access to the database's replica and log, and reports whether this node can
 * currently serve them. Does not own these components. Thread-safe.
 */
public final class ServedDatabase {
  private final ServiceOptions options;
  private final Membership membership;
  private final ReplicatedLog log;
  private final Replica replica;
  private final TransactionRegistry transactions;
  private final StatementAnalyzer analyzer;
  private final DatabasePools pools;
  private final FirstDatabase first;
  private final DatabaseClock clock;
  private final SecureRandom random = new SecureRandom();

  private volatile boolean stopping;

  public ServedDatabase(
      ServiceOptions options,
      Membership membership,
      ReplicatedLog log,
      Replica replica,
      TransactionRegistry transactions,
      StatementAnalyzer analyzer,
      DatabasePools pools,
      FirstDatabase first,
      DatabaseClock clock) {
    this.clock = clock;
    this.options = options;
    this.membership = membership;
    this.log = log;
    this.replica = replica;
    this.transactions = transactions;
    this.analyzer = analyzer;
    this.pools = pools;
    this.first = first;
  }

  public String name() {
    return options.database();
  }

  public ServiceLimits limits() {
    return options.limits();
  }

  public ServiceOptions options() {
    return options;
  }

  public Membership membership() {
    return membership;
  }

  public ReplicatedLog log() {
    return log;
  }

  public Replica replica() {
    return replica;
  }

  public TransactionRegistry transactions() {
    return transactions;
  }

  public StatementAnalyzer analyzer() {
    return analyzer;
  }

  public ScheduledThreadPoolExecutor timer() {
    return pools.timer();
  }

  public QueryMemoryGuard queries() {
    return pools.queries();
  }

  public Share share(Resource resource) {
    return pools.shares().of(resource);
  }

  /** Whether this is the cluster's first database, which every node has. */
  public boolean isFirst() {
    return options.first();
  }

  public FirstDatabase first() {
    return first;
  }

  public DatabaseClock clock() {
    return clock;
  }

  /**
   * Returns the timestamp for a new command, in epoch milliseconds. Timestamps do not decrease,
   * except while the database's clock is being reset.
   */
  public long clockMillis() {
    return clock.next(replica.lastClockMillis());
  }

  /** Like {@link #clockMillis}, as the {@link ClockValue} for a client's statements. */
  public long statementClock() {
    return ClockValue.of(clockMillis(), Instant.now());
  }

  /** Returns an unpredictable random seed for a new command. */
  public long nextSeed() {
    return random.nextLong();
  }

  /** Returns whether clients must authenticate. The first database decides that for all. */
  public boolean loginRequired() {
    return options.login().required() || !clusterHasNoUsers();
  }

  public boolean clusterHasNoUsers() {
    return isFirst() ? replica.users().isEmpty() : first.hasNoUsers();
  }

  public Topology topology() {
    LogStatus status = log.status();
    return new Topology(status.term(), status.leader(), membership.version(), membership.members());
  }

  public boolean leads() {
    return log.status().leads();
  }

  /** Throws a failure that redirects the client to the leader, unless this node is the leader. */
  public void requireLeader() throws RefusedException {
    if (!leads()) {
      throw new RefusedException(Failures.notLeader(topology()));
    }
  }

  /**
   * Requests a Raft read index: the log index that this node must have applied before it serves a
   * linearizable read. Uses the leader's lease to save a round of heartbeats, if leases are enabled
   * and the log format supports them. Does not block.
   */
  public void readIndex(ReplicatedLog.ReadIndexCompletion completion) {
    if (options.readLease() && replica.format() >= FirstFormat.READ_LEASE) {
      log.leasedReadIndex(completion);
    } else {
      log.readIndex(completion);
    }
  }

  /** The answer to a request without a result. */
  public ServerMessage done() {
    return new ServerMessage.Done(replica.appliedIndex());
  }

  public void stopping() {
    stopping = true;
  }

  /** Returns why this node cannot serve requests at the moment, or null if it can. */
  public Failure unavailable() {
    if (stopping) {
      return Failures.unavailable("node " + options.nodeId() + " is stopping");
    }
    if (log.status().role() == LogStatus.Role.STOPPED) {
      String reason = replica.fault().orElse("the log is closed");
      return Failures.unavailable("node " + options.nodeId() + " is out of service: " + reason);
    }
    if (replica.storage().disks().isHung() && !leads()) {
      return Failures.unavailable("the disk of node " + options.nodeId() + " hangs");
    }
    if (membership.awaitsFeedRestart() && replica.fault().isEmpty()) {
      return Failures.unavailable("node " + options.nodeId() + " is restarting its feeds");
    }
    return replica
        .fault()
        .map(fault ->
            Failures.unavailable("node " + options.nodeId() + " is out of service: " + fault))
        .orElse(null);
  }

  /** Returns a description of the disk that is full, or an empty string if no disk is full. */
  public String fullDisk() {
    return replica.diskFull().orElseGet(replica.storage().room()::shortage);
  }

  /**
   * Returns the error for a client whose read failed because this node could not get a Raft read
   * index, or could not apply the log up to that index.
   */
  public Failure failureOfRead(LogFailure failure) {
    String full = fullDisk();
    if (failure.kind() != LogFailure.Kind.BUSY || full.isEmpty()) {
      return Failures.of(failure, topology());
    }
    String message =
        "node " + options.nodeId() + " cannot apply what was committed, its disk is full: " + full;
    // Only the leader reports "disk full". A follower reports "unavailable" instead, so that the
    // driver retries the read on the leader.
    return leads() ? Failures.diskFull(message) : Failures.unavailable(message);
  }
}
