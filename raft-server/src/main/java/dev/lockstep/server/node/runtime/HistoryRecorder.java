package dev.lockstep.server.node.runtime;

import dev.lockstep.server.history.ClusterHistory;
import dev.lockstep.server.history.Observation;
import dev.lockstep.server.log.LogStatus;
import dev.lockstep.server.log.RepeatedTask;
import dev.lockstep.server.node.NodeConfig.Member;
import dev.lockstep.server.node.admin.AdminClient;
import dev.lockstep.server.node.membership.Members;
import dev.lockstep.server.request.PeerStatus;
import dev.lockstep.server.thread.DaemonThreads;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fills the {@link ClusterHistory} of a node's databases, on the thread {@code
 * lockstep-history-<node>}. It asks all members for their status at a fixed interval, and also when
 * the leader changes. An additional database is recorded from the first time that somebody reads
 * its history.
 */
public final class HistoryRecorder implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(HistoryRecorder.class);
  private static final int POLL_MILLIS = 1_000;

  /** Long enough that a busy member is not recorded as failed. */
  private static final int TIMEOUT_MILLIS = 5_000;

  private final Databases databases;
  private final ScheduledExecutorService timer;

  /** The latest observation of each database. Confined to the timer's thread. */
  private final Map<HostedDatabase, Observed> observed = new HashMap<>();

  private record Observed(long nanos, LogStatus status) {}

  /** Creates a recorder, which has no thread until it is started. */
  public HistoryRecorder(Databases databases) {
    this.databases = databases;
    this.timer =
        Executors.newSingleThreadScheduledExecutor(
            DaemonThreads.factory("lockstep-history-" + databases.first().config().node()));
  }

  public void start(Duration interval) {
    RepeatedTask.schedule(
        timer, POLL_MILLIS, "recording the history", () -> observeIfDue(interval));
  }

  private void observeIfDue(Duration interval) {
    List<HostedDatabase> all = databases.all();
    observed.keySet().retainAll(all);
    for (HostedDatabase hosted : all) {
      if (hosted.isFirst() || hosted.history().wasRead()) {
        LogStatus status = hosted.latest().log().status();
        Observed last = observed.get(hosted);
        if (last == null
            || !status.equals(last.status())
            || System.nanoTime() - last.nanos() >= interval.toNanos()) {
          observed.put(hosted, new Observed(System.nanoTime(), status));
          observe(hosted);
        }
      }
    }
  }

  private void observe(HostedDatabase hosted) {
    Members members = hosted.members();
    long timeMillis = System.currentTimeMillis();
    Map<String, Map<String, String>> statuses = new HashMap<>();
    statuses.put(hosted.config().node(), hosted.latest().status().values());
    Map<String, PeerStatus> answers = hosted.latest().statuses().withTimeout(TIMEOUT_MILLIS).ask();
    if (timer.isShutdown()) {
      // The wait was interrupted, so a missing answer is no failure of that member.
      return;
    }
    for (Member member : members.others()) {
      PeerStatus answer = answers.getOrDefault(member.id(), PeerStatus.UNKNOWN);
      if (answer.isFrom(member.id(), members.identity().clusterId())) {
        statuses.put(member.id(), answer.values());
        backfillIfOlder(hosted, member, answer);
      }
    }
    List<String> ids = members.all().stream().map(Member::id).toList();
    hosted.history().record(new Observation(timeMillis, ids, statuses));
  }

  /** Copies a member's history if it begins earlier, so that a rolling restart forgets nothing. */
  private static void backfillIfOlder(HostedDatabase hosted, Member member, PeerStatus status) {
    ClusterHistory history = hosted.history();
    String since = status.values().get(ClusterHistory.SINCE_KEY);
    if (since == null || Long.parseLong(since) >= history.sinceMillis()) {
      return;
    }
    try (AdminClient client =
        AdminClient.open(
                hosted.config().login(), member.host(), member.clientPort(), "", TIMEOUT_MILLIS)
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
