package dev.lockstep.server.crash;

import static dev.lockstep.server.crash.Verdict.Kind.CLEAR;
import static dev.lockstep.server.crash.Verdict.Kind.DOUBTFUL;
import static dev.lockstep.server.crash.Verdict.Kind.FATAL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.protocol.Consistency;
import dev.lockstep.protocol.Expectation;
import dev.lockstep.protocol.GeneratedKeys;
import dev.lockstep.protocol.RowsSeen;
import dev.lockstep.protocol.SessionId;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.server.query.StatementStatistics;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What convicts a statement, what acquits it, and who waits for missing records. */
class CrashRecordTest {
  private static final String SQL = "SELECT f(?, 'hidden') -- hidden";
  private static final long SECOND = 1_000_000_000;

  @TempDir Path directory;

  private long millis = 1_000_000_000;
  private Node a;
  private Node b;
  private Node c;

  private final class Node {
    final String id;
    CrashRecord record;
    CrashReports reports;

    Node(String id) {
      this.id = id;
      start();
    }

    void start() {
      record =
          new CrashRecord(
              directory.resolve(id), id, StatementStatistics::withoutLiterals, () -> ++millis);
      reports = new CrashReports(id, 0);
    }

    Run run(long sequence) {
      return run(sequence, SQL, "hidden");
    }

    Run run(long sequence, String sql, Object parameter) {
      StatementCall call = new StatementCall(sql, List.<Object[]>of(new Object[] {parameter}));
      return run(sequence, List.of(call));
    }

    Run run(long sequence, List<StatementCall> calls) {
      return record.runOf(
          new Execute(
              SessionId.NONE,
              sequence,
              0,
              null,
              false,
              Expectation.ANY,
              GeneratedKeys.NONE,
              0,
              0,
              0,
              Consistency.LINEARIZABLE,
              0,
              0,
              RowsSeen.NONE,
              calls));
    }

    /** Restarts with the file as it is while the runs are entered. */
    void diesIn(Run... runs) throws IOException {
      List<Run.Scope> scopes = new ArrayList<>();
      for (Run run : runs) {
        scopes.add(0, run.enter());
      }
      byte[] left = Files.readAllBytes(directory.resolve(id));
      scopes.forEach(Run.Scope::leave);
      record.close();
      Files.write(directory.resolve(id), left);
      start();
    }

    Map<String, String> status() {
      Map<String, String> status = new HashMap<>();
      record.describe(status);
      reports.describe(status);
      return status;
    }

    void polls(Node... others) {
      Map<String, Map<String, String>> statuses = new HashMap<>();
      for (Node other : others) {
        statuses.put(other.id, other.status());
      }
      record.merge(statuses.values());
      reports.polled(0, statuses, 3);
    }

    void seesLeaders(String... leaders) {
      for (String leader : leaders) {
        reports.leaderIs(leader, 0);
      }
    }

    Verdict.Kind verdict(long sequence) {
      return run(sequence).verdict().kind();
    }

    boolean holds(long sequence) {
      return reports.mustWait(run(sequence), true, 0, 0);
    }
  }

  @BeforeEach
  void start() {
    a = new Node("a");
    b = new Node("b");
    c = new Node("c");
  }

  @AfterEach
  void stop() {
    List.of(a, b, c).forEach(node -> node.record.close());
  }

  @Test
  void requestInTwoCrashesIsRefusedWithItsParametersForTenMinutes() throws IOException {
    a.diesIn(a.run(1));
    b.diesIn(b.run(1));
    c.polls(a, b);

    assertThat(c.run(2).verdict().reason()).endsWith("2 crashes of nodes (a, b): SELECT f(?, ?)");
    assertThat(c.run(2, SQL, "other").verdict().kind()).isEqualTo(CLEAR);
    millis += Suspect.LIFE_MILLIS;
    c.polls(a, b);
    assertThat(c.record.hasSuspects()).isFalse();
  }

  @Test
  void loopOfAnApplicationIsStoppedAfterThreeCrashes() throws IOException {
    a.diesIn(a.run(1));
    a.diesIn(a.run(2));
    assertThat(a.verdict(3)).isEqualTo(CLEAR);
    a.diesIn(a.run(3));
    assertThat(a.verdict(4)).isEqualTo(FATAL);
  }

  @Test
  void textThatRanWithOtherParametersTakesThreeCrashes() throws IOException {
    for (Verdict.Kind expected : List.of(CLEAR, DOUBTFUL, FATAL)) {
      a.run(7, SQL, "other").completed();
      a.diesIn(a.run(1));
      assertThat(a.verdict(1)).isEqualTo(expected);
    }
  }

  @Test
  void crashCountsOnceHoweverManyClientsRanTheStatement() throws IOException {
    a.diesIn(a.run(1), a.run(2), a.run(3));
    a.diesIn();
    assertThat(a.verdict(4)).isEqualTo(CLEAR);
  }

  @Test
  void slowStatementThatCompletedIsNoSuspectDespiteAFloodOfQuickOnes() throws IOException {
    Run slow = a.run(1);
    millis += 1_000;
    slow.completed();
    for (long i = 0; i < 50_000; i++) {
      a.run(i, SQL, i).completed();
    }
    a.diesIn(a.run(2));
    assertThat(a.record.hasSuspects()).isFalse();
  }

  @Test
  void onlyACompletionAfterTheCrashAcquitsAndAllNodesLearnIt() throws IOException {
    c.run(1).completed();
    a.diesIn(a.run(2));
    c.polls(a);
    assertThat(c.record.hasSuspects()).isTrue();

    b.run(2).completed();
    b.polls(a);
    c.polls(b, a);
    a.polls(c);
    a.diesIn();
    assertThat(List.of(a, b, c)).noneMatch(node -> node.record.hasSuspects());
  }

  @Test
  void resultIsFatalOnlyIfItDoesNotAdvanceBetweenCrashes() throws IOException {
    for (int i = 1; i <= 3; i++) {
      a.diesIn(a.run(1).after(100L * i));
      b.run(i).completed();
      b.diesIn(b.run(i).after(100));
    }
    assertThat(a.verdict(1)).isEqualTo(CLEAR);
    assertThat(b.verdict(1)).isEqualTo(FATAL);
  }

  @Test
  void waitingRequestIsNoSuspect() throws IOException {
    Run.Scope scope = a.run(1).enter();
    Run.beginWaiting();
    a.diesIn();
    Run.endWaiting();
    scope.leave();
    assertThat(a.record.hasSuspects()).isFalse();
  }

  @Test
  void valuesReachNeitherFileNorStatus() throws IOException {
    a.diesIn(a.run(1), a.run(2, "alter user u password 'hidden'", 1L));

    assertThat(a.status() + Files.readString(directory.resolve("a"), StandardCharsets.ISO_8859_1))
        .contains("SELECT f(?, ?)")
        .doesNotContain("hidden", "alter user");
  }

  @Test
  void passwordLateInABatchOrScriptIsNotHashed() throws IOException {
    String secret = "create\nuser u password 'hidden'";
    a.diesIn(
        a.run(1, List.of(new StatementCall("SELECT 1"), new StatementCall(secret))),
        a.run(2, "SELECT 1;".repeat(200) + secret, 1L));

    assertThat(a.status().get("crash.suspects")).isEmpty();
  }

  @Test
  void reviewWithoutSuspectsDoesNotWaitForAStalledWriteToTheFile() throws Exception {
    synchronized (a.record.file()) {
      CompletableFuture.runAsync(a.record::review).get(1, TimeUnit.MINUTES);
    }
  }

  @Test
  void nodeThatIsCutOffHoldsNoRequestUnlessItLeads() throws IOException {
    a.diesIn(a.run(1));
    assertThat(a.reports.mustWait(a.run(1), false, 0, 0)).isTrue();

    a.polls();

    assertThat(a.reports.mustWait(a.run(1), false, 0, 0)).isFalse();
    assertThat(a.holds(1)).isTrue();
  }

  @Test
  void unusableFileAndUnreadableReportsAreIgnored() {
    Node node = new Node("missing/d");
    node.run(1).enter().leave();
    node.record.merge(List.of(Map.of(), Map.of("crash.suspects", "x\ta b c d e f g h")));
    assertThat(node.record.hasSuspects()).isFalse();
    node.record.close();
  }

  @Test
  void oneLostLeaderHoldsNothingUp() {
    c.seesLeaders("a");
    assertThat(c.reports.isPollDue(false, 0)).isFalse();
    c.seesLeaders("", "c");
    assertThat(c.reports.isPollDue(false, 0)).isTrue();
    assertThat(c.holds(1)).isFalse();
  }

  @Test
  void onlyTheResentRequestWaitsForTheSecondLostLeader() throws IOException {
    a.diesIn(a.run(1));
    c.seesLeaders("a", "b", "c");
    assertThat(c.holds(1)).isTrue();

    c.polls(a);
    a.polls(c);
    for (Node node : List.of(a, c)) {
      assertThat(node.holds(1)).isTrue();
      assertThat(node.holds(2)).isFalse();
      assertThat(node.reports.mustWait(node.run(1), true, 0, 21 * SECOND)).isFalse();
    }
    c.polls(a, b);
    assertThat(c.holds(1)).isFalse();
  }
}
