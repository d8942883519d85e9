package dev.lockstep.testkit.soak;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SoakChecksTest {
  @TempDir Path directory;
  private final SoakReport report = new SoakReport(line -> {});
  private final FeedChecker feed = new FeedChecker("feed", 10, Map.of(1L, 50L, 2L, 50L), report);

  @Test
  void wholeTransferPasses() {
    feed.update(11, 1, 50, 20, false);
    feed.update(12, 2, 50, 80, true);
    feed.compareWith(Map.of(1L, 20L, 2L, 80L));

    assertThat(report.text()).isEqualTo("Checked\n        2  changes from feed\nPASSED\n");
  }

  @ParameterizedTest
  @CsvSource({
    "12, 50, false, position 12 follows 10",
    "10, 50, false, position 10 follows 10",
    "11, 49, false, old balance at 11 is 49",
    "11, 50, true, changes the total by -30",
    "11, 50, false, the replay gives"
  })
  void wrongChangeFails(long position, long before, boolean endsTransaction, String message) {
    feed.update(position, 1, before, 20, endsTransaction);
    feed.compareWith(Map.of(1L, 50L, 2L, 50L));

    assertThat(report.text()).contains(message).endsWith("FAILED\n");
  }

  @ParameterizedTest
  @CsvSource({"1, 1, false", "2, 2, true", "3, 3, true", "4, 4, false", "2, 1, false"})
  void onlyAnUnansweredIncrementMayBeMissing(long answer, long read, boolean passes) {
    CounterChecker counter = new CounterChecker("counter", report);
    counter.attempt();
    counter.acknowledge(1);
    counter.attempt();
    counter.attempt();
    counter.acknowledge(answer);
    counter.read(read);

    assertThat(report.passed()).isEqualTo(passes);
  }

  @ParameterizedTest
  @CsvSource({"2, 3, true", "4, 5, true", "1, 2, false", "2, 2, false"})
  void recoverySetsACounterBackOnceAndNotBelowItsSafeValue(long next, long last, boolean passes) {
    CounterChecker counter = new CounterChecker("counter", report);
    IntStream.range(0, 5).forEach(i -> counter.attempt());
    counter.acknowledge(1);
    counter.markSafeWrites();
    counter.acknowledge(3);
    counter.markNewHistory();

    counter.acknowledge(next);
    counter.acknowledge(last);

    assertThat(report.passed()).isEqualTo(passes);
  }

  @ParameterizedTest
  @CsvSource({"40001, true", "08007, true", "72000, false", "XX000, false", ", false"})
  void onlyErrorsThatFaultsExplainAreTolerated(String state, boolean passes) {
    report.exception(new SQLException("failed", state));

    assertThat(report.passed()).isEqualTo(passes);
  }

  @Test
  void leakFailsButWarmUpSpikeAndNewRoleDoNot() throws IOException {
    ResourceLevels levels = new ResourceLevels(directory.resolve("resources.csv"));
    for (int i = 0; i < 12; i++) {
      levels.add("leak", "leader", 4, 40 + 3 * i);
      levels.add("warm-up", "leader", 4, i < 3 ? 1 : 40);
      levels.add("spike", "leader", 4, i == 11 ? 400 : 40);
      levels.add("elected", i < 9 ? "follower" : "leader", 4, i < 9 ? 40 : 80);
    }
    levels.judge(report);

    assertThat(report.text())
        .contains(
            "VIOLATION in leak as leader: grew from 52 to 70",
            "warm-up as leader: 40 -> 40, level",
            "spike as leader: 40 -> 40, level",
            "elected as follower: 40 -> 40, level",
            "elected as leader: 80, too few rounds")
        .containsOnlyOnce("VIOLATION");
  }

  @ParameterizedTest
  @CsvSource({
    "n2, 12:00 ERROR [apply] database stock is not served from this state: damaged, true",
    "n2, 12:00 ERROR [apply] database shop is not served from this state: damaged, false",
    "n3, 12:00 ERROR [apply] database stock is not served from this state: damaged, false",
    "n3, 12:00 INFO [members] database stock is not served from this state: removed, true",
    "n3, 12:00 WARN the condemned state in 1 is deleted for a newer one, true",
    "n3, 12:00 ERROR node n3 has diverged: at index 7, false"
  })
  void onlyADamagedCopyMayGoOutOfServiceAndOnlyInItsRound(String node, String line, boolean passes)
      throws IOException {
    NodeLogs logs = new NodeLogs(directory, report);
    Path log = Files.writeString(directory.resolve(node + ".log"), line + "\n");
    logs.expectDamage("n2", "stock");
    logs.check(List.of(node));
    logs.check(List.of(node));
    assertThat(report.passed()).isEqualTo(passes);

    Files.writeString(log, line + "\n" + line + "\n");
    logs.check(List.of(node));
    assertThat(report.passed()).isEqualTo(!line.contains("ERROR"));
  }

  @ParameterizedTest
  @CsvSource({
    "n2, n2 holds the data of a former member, true",
    "n2, damaged, false",
    "n3, n3 holds the data of a former member, false"
  })
  void onlyAReturnedVolumeMayCountAsAFormerMember(String node, String reason, boolean passes)
      throws IOException {
    NodeLogs logs = new NodeLogs(directory, report);
    Files.writeString(
        directory.resolve(node + ".log"),
        "12:00 ERROR [apply] database shop is not served from this state: " + reason + "\n");
    logs.expectFormerMember("n2");

    logs.check(List.of(node));

    assertThat(report.passed()).isEqualTo(passes);
  }

  @Test
  void badOptionsAreRefused() {
    assertThatThrownBy(() -> SoakOptions.parse("--rate=0")).hasMessageContaining("positive");
    assertThatThrownBy(() -> SoakOptions.parse("--directory=" + directory))
        .hasMessageContaining("exists");
  }
}
