package dev.lockstep.testkit.isolation;

import static dev.lockstep.testkit.isolation.ClientKind.CERTIFIED;
import static dev.lockstep.testkit.isolation.ClientKind.RECOMMENDED;
import static dev.lockstep.testkit.isolation.ClientKind.SERIALIZABLE;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.cli.Main;
import dev.lockstep.testkit.LocalCluster;
import dev.lockstep.testkit.isolation.GeneratedClients.Attempt;
import dev.lockstep.testkit.support.PostgresServer;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Generated transactions at READ COMMITTED behave on three nodes as they do on PostgreSQL.
 *
 * <p>Where the clients take turns, all answers and stored rows are compared with PostgreSQL's. Each
 * round has a schema and a seed of its own. {@code -Dlockstep.isolation.rounds=N} runs more rounds.
 *
 * <p>Where the clients race, only invariants can be checked. {@code
 * -Dlockstep.isolation.transactions=N} generates more transactions.
 *
 * <p>Each test prints its seed, which {@code -Dlockstep.isolation.seed=N} repeats.
 */
@Tag("slow")
final class GeneratedSchedulesIT {
  static final Duration PATIENCE = Duration.ofMinutes(5);

  private static final List<String> GRAMMARS = List.of("accounts", "triggers", "cascades", "keys");
  private static final int ROUNDS = Integer.getInteger("lockstep.isolation.rounds", 8);
  private static final int SCHEDULES_PER_ROUND = 8;
  private static final int FAULTS_MAX = Integer.getInteger("lockstep.isolation.faults", 3);
  private static final int TRANSACTIONS =
      Integer.getInteger("lockstep.isolation.transactions", 300);
  private static final long SEED =
      Long.getLong("lockstep.isolation.seed", new Random().nextInt(1_000_000_000));
  private static final List<ClientKind> ALL_RECOMMENDED = Collections.nCopies(6, RECOMMENDED);
  private static final List<ClientKind> MIXED =
      List.of(RECOMMENDED, RECOMMENDED, RECOMMENDED, SERIALIZABLE, CERTIFIED, CERTIFIED);
  private static final Callable<Void> NO_FAULT = () -> null;

  @TempDir static Path nodeData;
  private static LocalCluster cluster;
  private static String url;

  @BeforeAll
  static void start() throws Exception {
    cluster = LocalCluster.start(nodeData, 3);
    url = cluster.jdbcUrl() + Sql.OPTIONS;
  }

  @AfterAll
  static void stop() {
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  void turnsGiveTheAnswersAndRowsOfPostgres(@TempDir Path data) throws Exception {
    compare(data, ROUNDS, SCHEDULES_PER_ROUND, Interleaving::of);
  }

  @Test
  void turnsWithKilledLeadersStoreRowsThatPostgresExplains(@TempDir Path data) throws Exception {
    compare(data, Math.ceilDiv(ROUNDS, 2), 1, Interleaving::withKill);
  }

  /** Shows that the invariants ask for no more than PostgreSQL gives. */
  @Test
  @Tag("release")
  void postgresShowsNoAnomaly(@TempDir Path data) throws Exception {
    try (PostgresServer postgres = PostgresServer.start(data)) {
      String impatient = postgres.jdbcUrl() + "&options=-c%20deadlock_timeout=50";
      check("PostgreSQL", new GeneratedClients(impatient, ALL_RECOMMENDED, true), NO_FAULT);
    }
  }

  /**
   * A transaction with a table lock is certified, and may fail. Its read locks can also close a
   * deadlock with another one, so a rare failure of those is tolerated.
   */
  @Test
  void locksInOrderShowNoAnomalyAndHardlyAFailure() throws Exception {
    GeneratedClients clients = new GeneratedClients(url, ALL_RECOMMENDED, false);

    check("locks in order", clients, NO_FAULT);

    assertThat(clients.attempts(each -> each.hasFailed() && !each.transaction().hasTableLock()))
        .hasSizeLessThanOrEqualTo(TRANSACTIONS / 100);
  }

  @Test
  void deadlocksAndKilledLeadersShowNoAnomaly() throws Exception {
    check("killed leaders", new GeneratedClients(url, ALL_RECOMMENDED, true), this::killLeader);
  }

  @Test
  void serializableAndCertifiedClientsOnTheSameRowsShowNoAnomaly() throws Exception {
    check("mixed clients", new GeneratedClients(url, MIXED, true), this::killLeader);
  }

  private synchronized Void killLeader() throws Exception {
    String leader = cluster.awaitLeader(PATIENCE);
    cluster.kill(leader);
    cluster.awaitLeader(PATIENCE);
    cluster.start(leader);
    return null;
  }

  private interface Generator {
    List<Step> schedule(Subject subject, Random random) throws SQLException;
  }

  private void compare(Path data, int rounds, int schedules, Generator generator) throws Exception {
    System.out.println("Schedules of seed " + SEED);
    List<String> faults = new ArrayList<>();
    try (PostgresServer postgres = PostgresServer.start(data);
        var compared = new ComparedSchedules(cluster, this::killLeader, postgres.jdbcUrl())) {
      for (long seed = SEED; seed < SEED + rounds && faults.size() < FAULTS_MAX; seed++) {
        // The first numbers of Random are alike for neighbouring seeds.
        Random random = new Random(new SplittableRandom(seed).nextLong());
        var subject =
            new GrammarSubject(GRAMMARS.get(Math.floorMod(seed, GRAMMARS.size())), random);
        compared.prepare(subject.schema());
        try {
          Optional<String> fault = Optional.empty();
          for (int i = 0; i < schedules && fault.isEmpty(); i++) {
            fault = compared.faultOf(subject, generator.schedule(subject, random));
          }
          if (fault.isPresent()) {
            faults.add(
                "-Dlockstep.isolation.seed=%d -Dlockstep.isolation.rounds=1%n%s%n"
                    .formatted(seed, fault.get()));
            System.out.printf(
                "%s;%n%s;%n%s%n", subject.schema(), subject.reset(), faults.getLast());
          }
          assertReplicasAreAlike(seed);
        } finally {
          compared.prepare(subject.drop());
        }
      }
      System.out.printf("Outcomes of turns, seed %d: %s%n", SEED, compared.counts());
      if (!faults.isEmpty()) {
        fail("The output has the schemas of these schedules:\n\n" + String.join("\n", faults));
      }
      assertThat(compared.counts().get("commits")).isPositive();
    }
  }

  private static void assertReplicasAreAlike(long seed) {
    String address = URI.create(cluster.jdbcUrl("n1").substring("jdbc:".length())).getAuthority();
    String verdict =
        await()
            .atMost(PATIENCE)
            .pollDelay(Duration.ZERO)
            .until(() -> verify(address), output -> !output.matches("(?s).*not (be )?compared.*"));
    assertThat(verdict).as("seed %d", seed).contains("the content is the same");
    // A node that had differed may have been repaired since.
    assertThat(cluster.running())
        .as("seed %d", seed)
        .allMatch(node -> cluster.status(node).values().get("rebuild.count").equals("0"));
  }

  private static String verify(String address) {
    StringWriter output = new StringWriter();
    PrintWriter writer = new PrintWriter(output, true);
    Main.commandLine().setOut(writer).setErr(writer).execute("verify", address);
    return output.toString();
  }

  private static void check(String name, GeneratedClients clients, Callable<?> fault)
      throws Exception {
    Set<String> anomalies = clients.check(SEED, TRANSACTIONS, fault);
    print(name, clients.attempts(attempt -> true));
    assertThat(anomalies).as("seed %d", SEED).isEmpty();
    assertThat(clients.attempts(Attempt::isCommitted).size()).isGreaterThan(TRANSACTIONS / 4);
  }

  private static void print(String name, List<Attempt> attempts) {
    attempts.stream()
        .filter(attempt -> attempt.outcome().equals("40001"))
        .forEach(
            attempt -> System.out.println(attempt.error() + "\n  in " + attempt.transaction()));
    attempts.stream()
        .collect(
            groupingBy(
                attempt -> groupOf(attempt.transaction()),
                TreeMap::new,
                groupingBy(Attempt::outcome, TreeMap::new, counting())))
        .forEach((group, outcomes) ->
            System.out.printf("Outcomes of %s, seed %d, %s: %s%n", name, SEED, group, outcomes));
  }

  private static String groupOf(GeneratedTransaction transaction) {
    return transaction.kind + (transaction.hasTableLock() ? " with a table lock" : "");
  }
}
