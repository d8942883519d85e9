package dev.lockstep.server.confirm;

import com.google.common.util.concurrent.Uninterruptibles;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Sends this member's reports and collects those of the others. Questions and answers are both
 * reports, so news reaches a waiting member without polling. Thread-safe.
 */
public final class ReportExchange {
  /** A member that has been silent for so long counts as absent. */
  private static final long PRESENT_NANOS = TimeUnit.SECONDS.toNanos(2);

  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private record Heard(ResultReport report, long nanos) {}

  private final ResultPeers peers;

  // By member. Its question is about its own entries, and its answer about this member's.
  private final Map<String, ResultReport> questions = new ConcurrentHashMap<>();
  private final Map<String, ResultReport> answers = new ConcurrentHashMap<>();
  private final Map<String, Heard> latest = new ConcurrentHashMap<>();
  private final Map<String, Long> failedNanos = new ConcurrentHashMap<>();
  private final Semaphore news = new Semaphore(0);

  public ReportExchange(ResultPeers peers) {
    this.peers = peers;
  }

  public ResultPeers peers() {
    return peers;
  }

  /** Sends a report to all other members. */
  public void send(ResultReport report) {
    byte[] question = report.encode();
    peers.others().forEach(member -> ask(member, question));
  }

  /**
   * Asks the members that this process has not heard from, so that both learn the other's SQLite.
   */
  public void greet(Supplier<ResultReport> report) {
    for (String member : peers.others()) {
      if (!latest.containsKey(member)) {
        ask(member, report.get().encode());
      }
    }
  }

  private void ask(String member, byte[] question) {
    Long failed = failedNanos.get(member);
    if (failed == null || System.nanoTime() - failed > RETRY_NANOS) {
      peers.ask(
          member,
          question,
          answer ->
              answer.ifPresentOrElse(
                  bytes -> heard(ResultReport.decode(bytes), answers),
                  () -> failedNanos.put(member, System.nanoTime())));
    }
  }

  public void asked(ResultReport question) {
    heard(question, questions);
  }

  private void heard(ResultReport report, Map<String, ResultReport> kind) {
    String member = report.sender().node();
    kind.put(member, report);
    latest.put(member, new Heard(report, System.nanoTime()));
    failedNanos.remove(member);
    if (news.availablePermits() == 0) {
      news.release();
    }
  }

  /** Waits for a report that has arrived after the last call of {@link #reports}. */
  public void awaitNews(long nanos) {
    var unused = Uninterruptibles.tryAcquireUninterruptibly(news, nanos, TimeUnit.NANOSECONDS);
  }

  public List<ResultReport> reports() {
    news.drainPermits();
    List<ResultReport> all = new ArrayList<>(answers.values());
    all.addAll(questions.values());
    return all;
  }

  /** Returns the latest report of each member that is present. */
  public Stream<ResultReport> present() {
    long now = System.nanoTime();
    return latest.values().stream()
        .filter(heard -> now - heard.nanos < PRESENT_NANOS)
        .map(Heard::report);
  }

  /** Returns the last known version of a member's SQLite, or null. */
  String sqliteOf(String member) {
    Heard heard = latest.get(member);
    return heard != null ? heard.report.sender().sqlite() : peers.sqliteInStatus(member);
  }
}
