package dev.lockstep.server.request;

import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.Topology;
import dev.lockstep.server.apply.Replica;
import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.log.LogStatus;
import dev.lockstep.server.log.ReadLease;
import dev.lockstep.server.log.ReplicatedLog;
import dev.lockstep.server.transaction.TransactionRegistry;
import dev.lockstep.sql.analysis.StatementAnalyzer;
import java.security.SecureRandom;
import java.util.concurrent.ScheduledThreadPoolExecutor;

/**
 * The database as this node serves it: its replica, its log, and whether it can answer at the
 * moment. Owns none of them. Safe for use by several threads.
 */
public final class ServedDatabase {
  private final ServiceOptions options;
  private final Membership membership;
  private final ReplicatedLog log;
  private final Replica replica;
  private final TransactionRegistry transactions;
  private final StatementAnalyzer analyzer;
  private final ScheduledThreadPoolExecutor timer;
  private final DatabaseClock clock = new DatabaseClock();
  private final SecureRandom random = new SecureRandom();
  private final QueryMemoryGuard queries;
  private volatile boolean stopping;

  public ServedDatabase(
      ServiceOptions options,
      Membership membership,
      ReplicatedLog log,
      Replica replica,
      TransactionRegistry transactions,
      StatementAnalyzer analyzer,
      ScheduledThreadPoolExecutor timer) {
    this.options = options;
    this.membership = membership;
    this.log = log;
    this.replica = replica;
    this.transactions = transactions;
    this.analyzer = analyzer;
    this.timer = timer;
    this.queries = QueryMemoryGuard.ofThisProcess(timer);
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
    return timer;
  }

  public QueryMemoryGuard queries() {
    return queries;
  }

  public DatabaseClock clock() {
    return clock;
  }

  /** Milliseconds since 1970 for a new command: never before those of earlier ones. */
  public long clockMillis() {
    return clock.next(replica.lastClockMillis());
  }

  /** Returns an unpredictable random seed for a new command. */
  public long nextSeed() {
    return random.nextLong();
  }

  /** Whether a client must say who it is. */
  public boolean loginRequired() {
    return options.login().required() || !replica.users().isEmpty();
  }

  public Topology topology() {
    LogStatus status = log.status();
    return new Topology(status.term(), status.leader(), membership.version(), membership.members());
  }

  public boolean leads() {
    return log.status().leads();
  }

  /** Sends the client to the leader, unless this node is it. */
  public void requireLeader() throws RefusedException {
    if (!leads()) {
      throw new RefusedException(Failures.notLeader(topology()));
    }
  }

  /** Finds a read index, by the leader's lease where that is allowed. Does not block. */
  public void readIndex(ReplicatedLog.ReadIndexCompletion completion) {
    if (options.readLease() && replica.format() >= ReadLease.FORMAT) {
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

  /** Why this node serves nothing at the moment, or null. */
  public Failure unavailable() {
    if (stopping) {
      return Failures.unavailable("node " + options.nodeId() + " is stopping");
    }
    if (log.status().role() == LogStatus.Role.STOPPED) {
      String reason = replica.fault().orElse("the log is closed");
      return Failures.unavailable("node " + options.nodeId() + " is out of service: " + reason);
    }
    return replica
        .fault()
        .map(
            fault ->
                Failures.unavailable("node " + options.nodeId() + " is out of service: " + fault))
        .orElse(null);
  }

  /** Which disk is full, or the empty text. */
  public String fullDisk() {
    return replica.diskFull().orElseGet(replica.room()::shortage);
  }

  /** The answer to a read for which the log found no index, or whose index is not applied. */
  public Failure failureOfRead(LogFailure failure) {
    String full = fullDisk();
    if (failure.kind() != LogFailure.Kind.BUSY || full.isEmpty()) {
      return Failures.of(failure, topology());
    }
    String message =
        "node " + options.nodeId() + " cannot apply what was committed, its disk is full: " + full;
    // From a follower the driver goes to the leader.
    return leads() ? Failures.diskFull(message) : Failures.unavailable(message);
  }
}
