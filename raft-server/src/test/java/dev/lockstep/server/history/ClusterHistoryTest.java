package dev.lockstep.server.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.lockstep.protocol.Limits;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ClusterHistoryTest {
  private final ClusterHistory history = new ClusterHistory();

  /** Each node is given as its id and its status values, or as its id alone if it is silent. */
  private static Observation at(long seconds, String... nodes) {
    Map<String, Map<String, String>> statuses = new HashMap<>();
    for (String node : nodes) {
      List<String> words = List.of(node.split("[ =]"));
      for (int i = 1; i < words.size(); i += 2) {
        statuses
            .computeIfAbsent(words.get(0), id -> new HashMap<>())
            .put(words.get(i), words.get(i + 1));
      }
    }
    List<String> members = List.of(nodes).stream().map(node -> node.substring(0, 2)).toList();
    return new Observation(seconds * 1_000, members, statuses);
  }

  private List<String> events() {
    return history.report(0, 0).events().stream()
        .map(event -> event.timeMillis() / 1_000 + " " + event.text())
        .toList();
  }

  private List<Long> sampleSeconds() {
    return history.report(0, 0).samples().stream().map(each -> each.timeMillis() / 1_000).toList();
  }

  @Test
  void eachChangeIsOneEvent() {
    String leads = "n2 start=a role=LEADER term=2";
    history.record(at(10, "n1 start=a role=LEADER term=1", "n2 start=a uptime.seconds=3"));
    history.record(at(20, "n1", leads));
    history.record(at(30, "n1", leads));
    history.record(at(40, "n1 start=b fault=damaged", leads));
    history.record(at(50, "n1", leads, "n3"));
    history.record(at(60, "n1 start=b", leads));

    assertThat(events())
        .containsExactly(
            "7 n2 has started",
            "10 n1 has started",
            "10 n1 leads in term 1",
            "20 n1 does not answer",
            "20 n2 leads in term 2",
            "40 n1 has started",
            "40 n1 is out of service: damaged",
            "50 n3 was added",
            "50 n1 does not answer",
            "60 n3 was removed",
            "60 n1 answers again",
            "60 n1 serves again");
  }

  @Test
  void loadAddsUpOverNodesAndShortIntervalsButNotAcrossARestart() {
    String reads = " requests.read.count=";
    history.record(at(10, "n1 start=a" + reads + 10, "n2 start=a" + reads + 1, "n3"));
    history.record(at(12, "n1 start=a" + reads + 20, "n2 start=a" + reads + 3, "n3"));
    history.record(
        at(
            16,
            "n1 start=a applied.index=7" + reads + 50,
            "n2 start=b" + reads + 9,
            "n3" + reads + 999));

    assertThat(history.report(0, 0).samples())
        .extracting(LoadSample::encode)
        .containsExactly("16000 6000 7 read 42 0 write 0 0 step 0 0 commit 0 0");
    assertThat(history.report(16_000, 0).samples()).isEmpty();
  }

  @Test
  void historyOfAFlappingNodeStaysBoundedAndFitsOneMessage() throws IOException {
    for (int seconds = 0; seconds <= 7_200; seconds++) {
      history.record(
          at(seconds, seconds % 2 == 0 ? "n1 start=a" : "n1 start=a fault=" + "x".repeat(600)));
    }

    HistoryReport report = history.report(0, 1);
    assertThat(sampleSeconds()).hasSize(ClusterHistory.SAMPLES_MAX).startsWith(3_605L);
    assertThat(events()).hasSize(ClusterHistory.EVENTS_MAX).endsWith("7200 n1 serves again");
    assertThat(report.events())
        .allMatch(each -> each.text().length() <= ClusterEvent.TEXT_CHARS_MAX);
    assertThat(report.encode()).hasSizeLessThan(Limits.PROPERTIES_MAX);
    assertThat(HistoryReport.decode(report.encode())).isEqualTo(report);
  }

  @Test
  void samplesStayInOrderWhenTheClockIsSetBack() {
    List.of(10, 20, 30, 40, 25, 35).forEach(seconds -> history.record(at(seconds, "n1 start=a")));

    assertThat(sampleSeconds()).containsExactly(20L, 35L);
  }

  @Test
  void backfillAddsOnlyWhatWasMissed() {
    String leads = "n1 start=a role=LEADER term=1";
    ClusterHistory older = new ClusterHistory();
    List.of(10, 20, 30, 40).forEach(seconds -> older.record(at(seconds, leads)));
    List.of(25, 35).forEach(seconds -> history.record(at(seconds, leads)));

    history.backfill(older.report(0, 0), older.sinceMillis());

    assertThat(sampleSeconds()).containsExactly(20L, 35L);
    assertThat(events()).containsExactly("10 n1 has started", "10 n1 leads in term 1");
    assertThat(history.sinceMillis()).isEqualTo(10_000);
  }

  @Test
  void invalidReportIsRefused() {
    assertThatIOException().isThrownBy(() -> HistoryReport.decode(Map.of("sample.1", "7")));
  }
}
