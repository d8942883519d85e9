package dev.lockstep.server.proposal;

import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.apply.Replica;
import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.log.LogStatus;
import dev.lockstep.server.log.ReplicatedLog;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.NodeStatuses;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.thread.DaemonThreads;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps clients from waiting indefinitely while this node cannot apply log entries for lack of disk
 * space or memory, or because the members cannot agree to void an entry. A leader rejects new
 * writes and tries to transfer leadership. Pending writes fail with an unknown outcome, and reads
 * that wait for unapplied entries are aborted.
 *
 * <p>While full disks leave no majority that can store entries, no other leader would do better.
 * The leader then stays, serves reads, and rejects writes with 53100. Thread-safe.
 */
public final class DiskFullGuard {
  private static final Logger LOG = LoggerFactory.getLogger(DiskFullGuard.class);

  /**
   * The initial backoff between attempts to give up leadership because of a full disk. Without a
   * backoff, leadership would circulate constantly when all nodes' disks are full.
   */
  private static final long HAND_OVER_NANOS_MIN = TimeUnit.SECONDS.toNanos(10);

  private static final long HAND_OVER_NANOS_MAX = TimeUnit.MINUTES.toNanos(10);

  /**
   * How long applying the log may be stalled for lack of memory before the leader rejects writes
   * and tries to step down. Such a shortage usually ends sooner than a failover would.
   */
  private static final long MEMORY_WAIT_MILLIS = 5_000;

  /** How often the voters are asked for their room, and how long writes must stall before that. */
  private static final long ASK_NANOS = TimeUnit.SECONDS.toNanos(1);

  private static final String STUCK = "cannot apply a log entry; see 'lockstep status'";

  private final String node;
  private final ServedDatabase database;
  private final ReplicatedLog log;
  private final Replica replica;
  private final NodeStatuses others;
  private final Set<PendingWrite> writes = ConcurrentHashMap.newKeySet();

  /** What the other voters have said about their disks. Unknown unless writes are in trouble. */
  private volatile VoterRoom voters = VoterRoom.UNKNOWN;

  /** Whether the answers before the latest had a successor too. Confined to {@link #sweep}. */
  private boolean hadSuccessor;

  /** The question to the other voters that is under way, or null. Confined to {@link #sweep}. */
  private CompletableFuture<VoterRoom> asking;

  private long askedNanos = System.nanoTime() - ASK_NANOS;

  // When writes last made progress, and the applied index then. Confined to {@link #sweep}.
  private long progressNanos = System.nanoTime();
  private long progressIndex;

  /**
   * Whether this node has already tried to hand over leadership during its current shortage of disk
   * space or memory. If so, clients are told that the disk is full, instead of being asked to
   * retry.
   */
  private volatile boolean offerFailed;

  // Whether a leadership transfer was started during the current shortage of disk space or memory.
  // Confined to the thread that calls {@link #sweep}.
  private boolean offered;
  private long nextHandOverNanos;
  private long handOverNanos = HAND_OVER_NANOS_MIN;

  public DiskFullGuard(ServedDatabase database, NodeStatuses others) {
    this.others = others;
    this.database = database;
    this.node = database.options().nodeId();
    this.log = database.log();
    this.replica = database.replica();
  }

  /** Returns the error for new writes while disk space or memory is short, otherwise null. */
  public Failure refusal() {
    String full = database.fullDisk();
    if (full.isEmpty()) {
      VoterRoom known = voters;
      if (known.blocksWrites()) {
        return Failures.diskFull("no majority can store the write: " + known.describeFull());
      }
      if (isStuck()) {
        return Failures.busy("node " + node + " " + STUCK);
      }
      return isStarved() ? Failures.NO_MEMORY : null;
    }
    String message = "the disk of node " + node + " is full: " + full;
    // Report "busy", which makes the client retry, as long as another member may still become
    // leader.
    return hasOthers() && !offerFailed && !voters.rulesOutSuccessor()
        ? Failures.busy(message)
        : Failures.diskFull(message);
  }

  private boolean hasOthers() {
    return database.membership().members().size() > 1;
  }

  private boolean isStuck() {
    return replica.stuckEntries().problem().isPresent();
  }

  private boolean isStarved() {
    return replica.withoutMemoryMillis() > MEMORY_WAIT_MILLIS;
  }

  /** Describes the shortage of disk space or memory, or returns an empty string. */
  private String lack() {
    String full = database.fullDisk();
    if (full.isEmpty() && isStuck()) {
      return STUCK;
    }
    return full.isEmpty() ? isStarved() ? "has no memory" : "" : "has no room on its disk: " + full;
  }

  /** Registers a write that is about to be proposed. */
  void add(PendingWrite write) {
    writes.add(write);
  }

  void ended(PendingWrite write) {
    writes.remove(write);
  }

  /**
   * Whether the autocommit write with this session and sequence number was proposed by this node
   * and is still pending.
   */
  public boolean holds(SessionId session, long sequence) {
    return writes.stream().anyMatch(write -> write.is(session, sequence));
  }

  /**
   * Tries to abort the write with this session and sequence number, including any retries of it
   * that were also proposed. A proposed log entry cannot be withdrawn. The abort therefore takes
   * effect only if applying the entry does not execute the write, for example because another
   * session holds a named lock that it needs.
   */
  public void end(SessionId session, long sequence, Failure why) {
    writes.stream().filter(write -> write.is(session, sequence)).forEach(write -> write.end(why));
  }

  /**
   * While disk space or memory is short, fails the requests that wait for log entries to be
   * applied, and tries to transfer leadership. Call periodically, on one thread.
   */
  public void sweep(long nanoTime) {
    String lack = lack();
    LogStatus status = log.status();
    boolean stalls = writesStall(nanoTime);
    if (status.leads() && hasOthers() && (!lack.isEmpty() || stalls || voters.blocksWrites())) {
      askVoters(nanoTime);
    } else {
      asking = null;
      voters = VoterRoom.UNKNOWN;
    }
    if (!lack.isEmpty()) {
      boolean waits = replica.diskFull().isPresent() || isStarved() || isStuck();
      if (waits) {
        LogFailure unknown =
            new LogFailure(
                LogFailure.Kind.UNKNOWN,
                "it is in the log, and is applied later: " + node + " " + lack);
        writes.forEach(write -> write.failed(unknown));
      }
      if (waits || !status.leads()) {
        replica.releaseWaiting("the state of " + node + " is behind: it " + lack);
      }
      if (status.leads() && hasOthers()) {
        successor().ifPresent(successor -> offerLeadership(successor, nanoTime, lack));
      }
    } else if (offered) {
      offered = false;
      offerFailed = false;
      handOverNanos = HAND_OVER_NANOS_MIN;
    }
  }

  private boolean writesStall(long nanoTime) {
    if (writes.isEmpty() || replica.appliedIndex() != progressIndex) {
      progressIndex = replica.appliedIndex();
      progressNanos = nanoTime;
    }
    return nanoTime - progressNanos > ASK_NANOS;
  }

  /** Takes the last answers, and asks again on another thread, because asking blocks. */
  private void askVoters(long nanoTime) {
    if (asking != null && asking.isDone()) {
      hadSuccessor = voters.successor().isPresent();
      voters = asking.exceptionally(failure -> VoterRoom.UNKNOWN).join();
      asking = null;
    }
    if (asking == null && nanoTime - askedNanos >= ASK_NANOS) {
      askedNanos = nanoTime;
      asking =
          CompletableFuture.supplyAsync(
              () -> VoterRoom.ask(database, others),
              task -> DaemonThreads.create("lockstep-ask-room", task).start());
    }
  }

  /** Returns the member that should lead instead, "" for any, or empty if this node stays. */
  private Optional<String> successor() {
    if (!database.fullDisk().isEmpty()) {
      // Disks often fill together, and an election fails on a full one. So ask twice.
      return hadSuccessor ? voters.successor() : Optional.empty();
    }
    return voters.full().isEmpty() ? Optional.of("") : voters.fittest();
  }

  private void offerLeadership(String successor, long nanoTime, String lack) {
    if (offered) {
      if (nanoTime - nextHandOverNanos < 0) {
        return;
      }
      handOverNanos = Math.min(HAND_OVER_NANOS_MAX, 2 * handOverNanos);
    }
    offered = true;
    nextHandOverNanos = nanoTime + handOverNanos;
    LOG.warn("node {} offers the leadership to the others: it {}", node, lack);
    log.transferLeadership(
        successor,
        failure -> {
          if (failure != null) {
            LOG.warn("nobody took the leadership over: {}", failure.message());
          }
          // Set offerFailed even if the transfer succeeded. If this node becomes leader again while
          // it still lacks disk space or memory, the other nodes have the same problem. Clients
          // should then get an error instead of waiting for a new leader.
          offerFailed = true;
        });
  }
}
