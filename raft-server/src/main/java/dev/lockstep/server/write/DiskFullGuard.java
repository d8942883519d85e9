package dev.lockstep.server.write;

import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.apply.Replica;
import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.log.LogStatus;
import dev.lockstep.server.log.ReplicatedLog;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.ServedDatabase;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a node does for its clients while a disk of the database is full, or it finds no memory for
 * what is committed: a leader takes no new writes and offers the leadership to others, writes on
 * their way are told that their outcome is not known, reads that would wait for what cannot be
 * applied are ended. Safe for use by several threads.
 */
final class DiskFullGuard {
  private static final Logger LOG = LoggerFactory.getLogger(DiskFullGuard.class);

  /** All disks may be full: then the leadership must not go round and round. */
  private static final long HAND_OVER_NANOS_MIN = TimeUnit.SECONDS.toNanos(10);

  private static final long HAND_OVER_NANOS_MAX = TimeUnit.MINUTES.toNanos(10);

  /** Memory comes back mostly sooner than another member could take over. */
  private static final long MEMORY_PATIENCE_MILLIS = 5_000;

  private final String node;
  private final ServedDatabase database;
  private final ReplicatedLog log;
  private final Replica replica;
  private final Set<PendingWrite> writes = ConcurrentHashMap.newKeySet();

  /** Whether the others have been asked to take over since the disk is full, and did not. */
  private volatile boolean offerFailed;

  // Used by the sweeping thread only.
  private boolean offered;
  private long nextHandOverNanos;
  private long handOverNanos = HAND_OVER_NANOS_MIN;

  DiskFullGuard(ServedDatabase database) {
    this.database = database;
    this.node = database.options().nodeId();
    this.log = database.log();
    this.replica = database.replica();
  }

  /** Why this node takes no write at the moment, or null. */
  Failure refusal() {
    String full = database.fullDisk();
    if (full.isEmpty()) {
      return isStarved() ? Failures.NO_MEMORY : null;
    }
    String message = "the disk of node " + node + " is full: " + full;
    // While another member may take over the client tries again.
    return hasOthers() && !offerFailed ? Failures.busy(message) : Failures.diskFull(message);
  }

  private boolean hasOthers() {
    return database.membership().members().size() > 1;
  }

  private boolean isStarved() {
    return replica.withoutMemoryMillis() > MEMORY_PATIENCE_MILLIS;
  }

  /** What this node lacks, or the empty text. */
  private String lack() {
    String full = database.fullDisk();
    return full.isEmpty() ? isStarved() ? "has no memory" : "" : "has no room on its disk: " + full;
  }

  /** The write is about to be proposed. */
  void add(PendingWrite write) {
    writes.add(write);
  }

  void ended(PendingWrite write) {
    writes.remove(write);
  }

  /** Whether this autocommit write is on its way through the log, as far as this node knows. */
  boolean holds(SessionId session, long sequence) {
    return writes.stream().anyMatch(write -> write.is(session, sequence));
  }

  /** Ends all attempts of this autocommit write that are on their way, if they come back undone. */
  void end(SessionId session, long sequence, Failure why) {
    writes.stream().filter(write -> write.is(session, sequence)).forEach(write -> write.end(why));
  }

  /** Called now and then, by one thread. */
  void sweep(long nanoTime) {
    String lack = lack();
    if (!lack.isEmpty()) {
      LogStatus status = log.status();
      boolean waits = replica.diskFull().isPresent() || isStarved();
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
        offerLeadership(nanoTime, lack);
      }
    } else if (offered) {
      offered = false;
      offerFailed = false;
      handOverNanos = HAND_OVER_NANOS_MIN;
    }
  }

  private void offerLeadership(long nanoTime, String lack) {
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
        "",
        failure -> {
          if (failure != null) {
            LOG.warn("nobody took the leadership over: {}", failure.message());
          }
          // If it comes back, the others are no better off.
          offerFailed = true;
        });
  }
}
