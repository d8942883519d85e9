package dev.lockstep.server.node.repair;

import dev.lockstep.server.apply.Replica;
import dev.lockstep.server.apply.ReplicaListener;
import dev.lockstep.server.log.RepeatedTask;
import dev.lockstep.server.log.ReplicatedLog;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Transfers leadership to another member whenever this node is elected while its database is known
 * to be incorrect. Such a node cannot serve clients, but may be the only one able to win the
 * election, because its log is the longest. Thread-safe.
 */
public final class LeaderStepDown implements ReplicaListener, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LeaderStepDown.class);
  private static final long POLL_MILLIS = 250;

  private final String node;
  private final Replica replica;
  private final ReplicatedLog log;
  private final ScheduledExecutorService timer;

  /** The periodic check for leadership; null until this node's database is known to be wrong. */
  private Future<?> periodicCheck;

  private boolean closed;

  private LeaderStepDown(
      String node, Replica replica, ReplicatedLog log, ScheduledExecutorService timer) {
    this.node = node;
    this.replica = replica;
    this.log = log;
    this.timer = timer;
  }

  public static LeaderStepDown watch(
      String node, Replica replica, ReplicatedLog log, ScheduledExecutorService timer) {
    LeaderStepDown watch = new LeaderStepDown(node, replica, log, timer);
    replica.addListener(watch);
    replica.condemnation().ifPresent(watch::condemned);
    return watch;
  }

  @Override
  public synchronized void condemned(String reason) {
    if (periodicCheck == null && !closed) {
      periodicCheck =
          RepeatedTask.schedule(
              timer, POLL_MILLIS, "the periodic leadership check", this::checkLeadership);
    }
  }

  private void checkLeadership() {
    if (replica.condemnation().isPresent() && log.status().leads()) {
      LOG.info("{} transfers leadership because its state is condemned", node);
      log.transferLeadership("", failure -> {});
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    if (periodicCheck != null) {
      periodicCheck.cancel(false);
    }
  }
}
