package dev.lockstep.testkit.isolation;

import static dev.lockstep.testkit.isolation.ClientKind.CERTIFIED;
import static dev.lockstep.testkit.isolation.ClientKind.RECOMMENDED;
import static dev.lockstep.testkit.isolation.ClientKind.SERIALIZABLE;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.LocalCluster;
import dev.lockstep.testkit.isolation.GeneratedClients.Attempt;
import dev.lockstep.testkit.support.PostgresServer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Generated transactions keep, on three nodes, the invariants that they keep on PostgreSQL at READ
 * COMMITTED. Each test prints how its transactions have ended.
 *
 * <p>{@code -Dlockstep.isolation.transactions=N} generates more transactions, and {@code
 * -Dlockstep.isolation.seed=N} others.
 */
@Tag("slow")
final class GeneratedSchedulesIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final int TRANSACTIONS =
      Integer.getInteger("lockstep.isolation.transactions", 300);
  private static final long SEED = Long.getLong("lockstep.isolation.seed", 1);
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
   * A transaction with a table or advisory lock is certified, and may fail. Its read locks can also
   * close a deadlock with another one, so a rare failure of those is tolerated.
   */
  @Test
  void locksInOrderShowNoAnomalyAndHardlyAFailure() throws Exception {
    GeneratedClients clients = new GeneratedClients(url, ALL_RECOMMENDED, false);

    check("locks in order", clients, NO_FAULT);

    assertThat(clients.attempts(each -> each.hasFailed() && !each.transaction().hasCoarseLock()))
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
    return transaction.kind + (transaction.hasCoarseLock() ? " with a table or advisory lock" : "");
  }
}
