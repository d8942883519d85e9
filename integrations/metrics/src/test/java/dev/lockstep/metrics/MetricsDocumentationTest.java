package dev.lockstep.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.health.ProblemKind;
import dev.lockstep.server.metrics.ProblemSample;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * What {@code docs/operations/MONITORING.md}, the dashboard and the alerts name is what a node
 * shows.
 */
final class MetricsDocumentationTest {
  private static final Path PAGE = Path.of("../../docs/operations/MONITORING.md");
  private static final Path FILES = Path.of("../../docs/monitoring");
  private static final Pattern ROW =
      Pattern.compile("^\\| `(lockstep_\\w+)` \\| (gauge|counter|histogram)", Pattern.MULTILINE);
  private static final Pattern TYPE = Pattern.compile("^# TYPE (\\w+) (\\w+)$", Pattern.MULTILINE);
  private static final Pattern HELP = Pattern.compile("^# HELP (\\w+) \\S", Pattern.MULTILINE);
  private static final Pattern NAME =
      Pattern.compile("\\b(?:lockstep|jvm|process|system)_[a-z_]*[a-z]\\b");

  private static final ProblemSample NODE_DOWN =
      new ProblemSample("node-down", "warning", true, "n3", "");

  private static PrometheusMetrics metrics;

  /** By name, the type. */
  private static Map<String, String> shown;

  private static Set<String> samples;

  @BeforeAll
  static void showMetrics() {
    metrics = new PrometheusMetrics();
    // Counted by SQLSTATE, so there only after the first.
    metrics.failed("40001");
    metrics.ofProblems(() -> Optional.of(List.of(NODE_DOWN)));
    metrics.of(() ->
        Map.of(
            "feed.bytes.f",
            "1",
            "feed.oldestSeconds.f",
            "1",
            "transactions.waits.row",
            "1",
            "transactions.long.costly",
            "1",
            "transactions.guesses.admission",
            "1"));
    String text = metrics.text();
    shown =
        TYPE.matcher(text)
            .results()
            .collect(Collectors.toMap(type -> type.group(1), type -> type.group(2)));
    samples =
        text.lines()
            .filter(line -> !line.startsWith("#"))
            .map(line -> line.split("[{ ]", 2)[0])
            .collect(Collectors.toSet());
    // There is no node, which most samples are of.
    samples.addAll(shown.keySet());
  }

  @AfterAll
  static void close() {
    metrics.close();
  }

  @Test
  void pageNamesMetricsWithTheirTypes() throws IOException {
    Map<String, String> documented = new TreeMap<>();
    Matcher row = ROW.matcher(Files.readString(PAGE));
    while (row.find()) {
      documented.put(row.group(1), row.group(2));
    }
    assertThat(documented).hasSizeGreaterThan(10);
    assertThat(shown).containsAllEntriesOf(documented);
  }

  @Test
  void eachMetricOfNodesSaysWhatItIs() {
    Set<String> explained =
        HELP.matcher(metrics.text())
            .results()
            .map(help -> help.group(1))
            .collect(Collectors.toSet());
    assertThat(explained)
        .containsAll(shown.keySet().stream().filter(name -> name.startsWith("lockstep_")).toList());
  }

  @Test
  void samplesOfFeedsFollowTheStatus() {
    try (PrometheusMetrics own = new PrometheusMetrics()) {
      own.of(() -> Map.of("feed.changes.a", "1", "feed.changes.b", "2"));
      assertThat(own.text()).contains("lockstep_feed_changes{feed=\"b\"} 2");
      own.of(() -> Map.of("feed.changes.a", "3"));
      assertThat(own.text()).contains("{feed=\"a\"} 3").doesNotContain("{feed=\"b\"}");
    }
  }

  @Test
  void waitsAreCountedByTypeWhileTheStatusHasThem() {
    try (PrometheusMetrics own = new PrometheusMetrics()) {
      own.of(() -> Map.of("transactions.waits.row", "2", "transactions.waits.log", "3"));
      assertThat(own.text()).contains("{type=\"row\"} 2", "{type=\"log\"} 3");
      own.of(() -> Map.of("transactions.waits.row", "5"));
      assertThat(own.text()).contains("{type=\"row\"} 5").doesNotContain("{type=\"log\"}");
    }
  }

  @Test
  void furtherDatabaseHasLabelledSamplesWhileTheNodeHostsIt() {
    try (PrometheusMetrics own = new PrometheusMetrics()) {
      own.of(() -> Map.of("node", "n1", "role", "FOLLOWER", "term", "2"));
      String alone = own.text();
      Map<String, String> billing =
          Map.of("node", "n1", "role", "LEADER", "term", "7", "feed.changes.f", "3");
      own.ofOtherDatabases(() -> Map.of("billing", () -> billing));
      own.of("billing").failed("40001");

      assertThat(alone).doesNotContain("database=");
      assertThat(own.text())
          .contains(
              "\nlockstep_term 2",
              "\nlockstep_leader 0",
              "lockstep_term{database=\"billing\"} 7",
              "lockstep_database_leader{database=\"billing\"} 1",
              "{database=\"billing\",feed=\"f\"} 3",
              "{database=\"billing\",sqlstate=\"40001\"} 1")
          .doesNotContain("lockstep_up{", "lockstep_leader{");

      own.ofOtherDatabases(Map::of);
      assertThat(own.text()).contains("\nlockstep_term 2").doesNotContain("billing");
    }
  }

  @Test
  void problemHasASampleUntilItIsHealed() {
    try (PrometheusMetrics own = new PrometheusMetrics()) {
      assertThat(own.text()).doesNotContain("\nlockstep_problem");
      ProblemSample aside = new ProblemSample("copy-set-aside", "notice", false, "n1", "billing");
      own.ofProblems(() -> Optional.of(List.of(NODE_DOWN, aside, aside)));
      assertThat(own.text())
          .contains(
              "lockstep_problem{kind=\"node-down\",node=\"n3\",severity=\"warning\"} 1",
              "lockstep_problem{database=\"billing\",kind=\"copy-set-aside\"",
              "\nlockstep_problems 1");
      own.ofProblems(() -> Optional.of(List.of()));
      assertThat(own.text()).contains("\nlockstep_problems 0").doesNotContain("lockstep_problem{");
    }
  }

  @Test
  void pageHasEachKindOfProblemWithItsSeverity() throws IOException {
    String page = Files.readString(PAGE);
    for (ProblemKind kind : ProblemKind.values()) {
      assertThat(page).contains("| `" + kind.id() + "` | " + kind.severity().id() + " |");
    }
  }

  /** The last rule takes all kinds that it does not exclude. */
  @Test
  void eachKindOfProblemHasItsOwnAlertOrFallsToTheLast() throws IOException {
    String rules = Files.readString(FILES.resolve("alerts.yml"));

    assertThat(kinds(rules, "=~?"))
        .isEqualTo(kinds(rules, "!~"))
        .isSubsetOf(Stream.of(ProblemKind.values()).map(ProblemKind::id).toList());
  }

  private static Set<String> kinds(String rules, String operator) {
    return Pattern.compile("kind" + operator + "\"([^\"]+)\"")
        .matcher(rules)
        .results()
        .flatMap(match -> Stream.of(match.group(1).split("\\|")))
        .collect(Collectors.toSet());
  }

  @Test
  void whatIsNotKnownHasNoSample() {
    assertThat(metrics.text()).contains("\nlockstep_up 0").doesNotContain("NaN");
  }

  @Test
  void dashboardAndAlertsNameNothingElse() throws IOException {
    Set<String> missing = new TreeSet<>();
    int found = 0;
    for (String file : new String[] {"grafana-dashboard.json", "alerts.yml"}) {
      Matcher name = NAME.matcher(Files.readString(FILES.resolve(file)));
      while (name.find()) {
        found++;
        if (!samples.contains(name.group()) && !isOfPauses(name.group())) {
          missing.add(file + ": " + name.group());
        }
      }
    }
    assertThat(missing).isEmpty();
    assertThat(found).isGreaterThan(50);
  }

  /** There after the first pause of the garbage collector only. */
  private static boolean isOfPauses(String name) {
    return name.equals("jvm_gc_pause_seconds_max");
  }
}
