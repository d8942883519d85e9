package dev.lockstep.server.node.runtime;

import dev.lockstep.server.history.ClusterHistory;
import dev.lockstep.server.history.Observation;
import dev.lockstep.server.log.LogStatus;
import dev.lockstep.server.log.RepeatedTask;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeConfig.Member;
import dev.lockstep.server.node.admin.AdminClient;
import dev.lockstep.server.node.membership.Members;
import dev.lockstep.server.node.membership.PeerStatuses;
import dev.lockstep.server.request.PeerStatus;
import dev.lockstep.server.thread.DaemonThreads;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fills a node's {@link ClusterHistory}, on the thread {@code lockstep-history-<node>}. It asks all
 * members for their status at a fixed interval, and also when the leader changes.
 */
public final class HistoryRecorder implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(HistoryRecorder.class);
  private static final int POLL_MILLIS = 1_000;

  /** Long enough that a busy member is not recorded as failed. */
  private static final int TIMEOUT_MILLIS = 5_000;

  private final NodeConfig config;
  private final Members members;
  private final PeerStatuses peers;
  private final ClusterHistory history;
  private final Supplier<Database> database;
  private final ScheduledExecutorService timer;

  // The time and the Raft state of the latest observation. Confined to the timer's thread.
  private long observedNanos;
  private LogStatus observedStatus;

  /**
   * Creates a recorder, which has no thread until it is started.
   *
   * @param database supplies the node's current database, which a rebuild replaces
   */
  public HistoryRecorder(
      NodeConfig config, Members members, ClusterHistory history, Supplier<Database> database) {
    this.config = config;
    this.members = members;
    this.peers = new PeerStatuses(members, config, TIMEOUT_MILLIS);
    this.history = history;
    this.database = database;
    this.timer =
        Executors.newSingleThreadScheduledExecutor(
            DaemonThreads.factory("lockstep-history-" + config.node()));
  }

  public void start(Duration interval) {
    RepeatedTask.schedule(
        timer, POLL_MILLIS, "recording the history", () -> observeIfDue(interval));
  }

  private void observeIfDue(Duration interval) {
    LogStatus status = database.get().log().status();
    if (!status.equals(observedStatus) || System.nanoTime() - observedNanos >= interval.toNanos()) {
      observedStatus = status;
      observedNanos = System.nanoTime();
      observe();
    }
  }

  private void observe() {
    long timeMillis = System.currentTimeMillis();
    Map<String, Map<String, String>> statuses = new HashMap<>();
    statuses.put(config.node(), database.get().status().values());
    Map<String, PeerStatus> answers = peers.ask();
    if (timer.isShutdown()) {
      // The wait was interrupted, so a missing answer is no failure of that member.
      return;
    }
    for (Member member : members.others()) {
      PeerStatus answer = answers.getOrDefault(member.id(), PeerStatus.UNKNOWN);
      if (answer.isFrom(member.id(), members.identity().clusterId())) {
        statuses.put(member.id(), answer.values());
        backfillIfOlder(member, answer);
      }
    }
    List<String> ids = members.all().stream().map(Member::id).toList();
    history.record(new Observation(timeMillis, ids, statuses));
  }

  /** Copies a member's history if it begins earlier, so that a rolling restart forgets nothing. */
  private void backfillIfOlder(Member member, PeerStatus status) {
    String since = status.values().get(ClusterHistory.SINCE_KEY);
    if (since == null || Long.parseLong(since) >= history.sinceMillis()) {
      return;
    }
    try (AdminClient client =
        AdminClient.open(config.login(), member.host(), member.clientPort(), "", TIMEOUT_MILLIS)
            .client()) {
      history.backfill(client.history(0), Long.parseLong(since));
    } catch (IOException e) {
      LOG.debug("{} has not sent its history, and will be asked again", member.id(), e);
    }
  }

  /** Stops recording, without waiting for members that are being asked. Idempotent. */
  @Override
  public void close() {
    timer.shutdownNow();
  }
}
