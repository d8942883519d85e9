package dev.lockstep.testkit.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.Isolation;
import dev.lockstep.server.apply.Replica;
import dev.lockstep.server.apply.SimulatedReplica;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.testkit.ContentComparison;
import dev.lockstep.testkit.history.ListAppendChecker;
import dev.lockstep.testkit.history.ListTransaction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Real replicas run, propose and certify transactions on a simulated log, while leaders are lost,
 * members crash and snapshots are installed; clients carry their scripts over to the next leader.
 * What they were told must fit their isolation levels. Half of the seeds run in SQLite's mode. The
 * others have a time zone, and every second client at READ COMMITTED.
 *
 * <p>{@code -Dlockstep.transactions.seed=N} runs one seed, {@code
 * -Dlockstep.transactions.seeds=COUNT} that many, beginning with {@code
 * -Dlockstep.transactions.first=N}. Every sixth log is also given to a {@link
 * dev.lockstep.testkit.ReferenceReplica}; {@code -Dlockstep.transactions.reference=1} gives it all.
 */
final class TransactionSimulationPropertyTest {
  private static final long FIRST_SEED = Long.getLong("lockstep.transactions.first", 0);
  private static final long SEEDS = Long.getLong("lockstep.transactions.seeds", 8);
  private static final long FURTHER_SEEDS = 18;
  private static final int TRANSACTIONS = 150;
  private static final int EVENTS_MAX = 60_000;

  @TempDir Path directory;

  private final int referenceEvery =
      Long.getLong("lockstep.transactions.seed") != null
          ? 1
          : Integer.getInteger("lockstep.transactions.reference", 6);

  private int committed;
  private int readCommitted;
  private int rolledBack;
  private int resumed;
  private int asked;
  private int fenced;
  private int waited;
  private int terms;
  private long lostToMissedRanges;

  @Test
  void everySeedKeepsItsIsolationLevels() throws Exception {
    checkWithRanges(FIRST_SEED, SEEDS);
  }

  @Test
  @Tag("slow")
  @Tag("release")
  void furtherSeedsKeepTheirIsolationLevels() throws Exception {
    checkWithRanges(FIRST_SEED + SEEDS, FURTHER_SEEDS);
  }

  private void checkWithRanges(long firstSeed, long seedCount) throws Exception {
    long seeds = runSeeds(firstSeed, seedCount, group -> {});

    assertThat(lostToMissedRanges).as("dependencies that key ranges have missed").isZero();
    if (seeds >= FURTHER_SEEDS) {
      assertThat(
              List.of(committed, readCommitted, rolledBack, resumed, asked, fenced, waited, terms))
          .as("counts of what the seeds have come across")
          .allMatch(count -> count > seeds / 6);
    }
  }

  /** Key ranges are advice. Certification and SQLite's snapshots alone make a commit right. */
  @Test
  void isolationLevelsHoldIfTheAnalysisFindsNoRanges() throws Exception {
    checkWithoutRanges(FIRST_SEED, SEEDS);
  }

  @Test
  @Tag("slow")
  @Tag("release")
  void isolationLevelsHoldWithFurtherSeedsIfTheAnalysisFindsNoRanges() throws Exception {
    checkWithoutRanges(FIRST_SEED + SEEDS, FURTHER_SEEDS);
  }

  private void checkWithoutRanges(long firstSeed, long seedCount) throws Exception {
    runSeeds(firstSeed, seedCount, ReplicaGroup::blindAnalysis);

    assertThat(committed).isPositive();
    assertThat(lostToMissedRanges).isPositive();
  }

  /** Returns how many seeds it has run. */
  private long runSeeds(long firstSeed, long seedCount, Consumer<ReplicaGroup> setUp)
      throws Exception {
    Long only = Long.getLong("lockstep.transactions.seed");
    long first = only != null ? only : firstSeed;
    long seeds = only != null ? 1 : seedCount;
    for (long seed = first; seed < first + seeds; seed++) {
      run(seed, setUp);
    }
    String totals =
        "seeds %d to %d: %d transactions committed (%d at READ COMMITTED), %d rolled back, %d resumed, %d asked for, %d fenced, %d waits for locks, %d terms"
            .formatted(
                first,
                first + seeds - 1,
                committed,
                readCommitted,
                rolledBack,
                resumed,
                asked,
                fenced,
                waited,
                terms);
    System.out.println(totals);
    return seeds;
  }

  private void run(long seed, Consumer<ReplicaGroup> setUp) throws IOException, SQLException {
    Path place = Files.createTempDirectory(directory, "s" + seed + "-");
    Simulation simulation = new Simulation(seed);
    Conditions conditions = Conditions.drawn(simulation.chance());
    boolean standard = seed % 4 >= 2;
    List<String> members = List.of("a", "b", "c");
    ReplicaGroup group =
        standard
            ? new ReplicaGroup(simulation, conditions, members, place, 1)
            : new ReplicaGroup(simulation, conditions, members, place);
    try {
      setUp.accept(group);
      if (standard) {
        runInStandardMode(group, place);
      } else {
        define(group, UnaryOperator.identity());
        run(group, UnaryOperator.identity(), false);
      }
      if (seed % referenceEvery == 0) {
        group.compareWithReference();
      }
    } catch (AssertionError | RuntimeException failure) {
      throw new AssertionError(
          "seed %d (run it alone: -Dlockstep.transactions.seed=%d):%n%s"
              .formatted(seed, seed, String.join("\n", simulation.recent())),
          failure);
    } finally {
      group.cluster.closeAll();
      group.closeAll();
    }
    delete(place);
  }

  private void runInStandardMode(ReplicaGroup group, Path place) throws SQLException {
    BooleanSupplier upgraded =
        () -> group.replicas.values().stream().allMatch(r -> r.format() == Command.FORMAT_VERSION);
    assertThat(group.simulation.runUntil(upgraded, EVENTS_MAX)).as("the format is raised").isTrue();
    try (StandardMode mode = new StandardMode(place.resolve("schema.db"))) {
      define(group, mode::define);
      run(group, mode::translate, true);
    }
  }

  private static void define(
      ReplicaGroup group, UnaryOperator<List<StatementCommand>> translation) {
    Simulation simulation = group.simulation;
    ReplicaClient definer = new ReplicaClient(group, 1);
    definer.define();
    assertThat(simulation.runUntil(definer::idle, EVENTS_MAX)).as("a session is opened").isTrue();
    ClientOperation written = definer.listDefinition();
    ClientOperation translated = definer.write(written.type);
    translation.apply(written.statements).forEach(translated::add);
    definer.begin(translated);
    assertThat(simulation.runUntil(definer::idle, EVENTS_MAX)).as("a table is made").isTrue();
    assertThat(translated.result).isInstanceOf(CommandResult.Executed.class);
  }

  private void run(
      ReplicaGroup group, UnaryOperator<StatementCommand> translation, boolean bothLevels)
      throws SQLException {
    Simulation simulation = group.simulation;
    List<TransactionClient> clients = new ArrayList<>();
    for (int i = 0; i < simulation.chance().between(2, 5); i++) {
      Isolation level =
          bothLevels && i % 2 == 1 ? Isolation.READ_COMMITTED : Isolation.SERIALIZABLE;
      clients.add(new TransactionClient(group, i + 1, translation, level));
    }
    Turbulence turbulence =
        new Turbulence(group.cluster, simulation.chance().between(50_000, 1_000_000));
    turbulence.start();
    clients.forEach(TransactionClient::start);
    simulation.runUntil(
        () ->
            !group.complaints.isEmpty()
                || !group.cluster.faults().isEmpty()
                || history(clients).size() >= TRANSACTIONS,
        EVENTS_MAX);
    turbulence.stop();
    clients.forEach(TransactionClient::stop);
    boolean settled = group.settle(() -> clients.stream().allMatch(TransactionClient::idle));
    assertThat(group.complaints).isEmpty();
    assertThat(group.cluster.faults()).isEmpty();
    assertThat(settled).as("settles").isTrue();
    TransactionClient last = clients.get(0);
    last.readAll();
    assertThat(simulation.runUntil(last::idle, EVENTS_MAX)).as("all lists are read").isTrue();
    check(group, clients);
  }

  private void check(ReplicaGroup group, List<TransactionClient> clients) throws SQLException {
    List<ListTransaction> history = history(clients);
    assertThat(ListAppendChecker.check(history)).isEmpty();
    group.settle(() -> true);
    Replica first = group.replicas.values().iterator().next();
    for (Replica replica : group.replicas.values()) {
      assertThat(replica.applied()).isEqualTo(first.applied());
      assertThat(ContentComparison.firstDifference(first.currentFile(), replica.currentFile()))
          .isEmpty();
    }
    for (ListTransaction transaction : history) {
      if (transaction.outcome() == ListTransaction.Outcome.COMMITTED) {
        committed++;
        readCommitted += transaction.promise().isolation() == Isolation.READ_COMMITTED ? 1 : 0;
      } else {
        rolledBack++;
      }
    }
    for (TransactionClient client : clients) {
      resumed += client.resumed;
      asked += client.asked;
      fenced += client.fenced;
      waited += client.waited;
    }
    terms += group.cluster.terms();
    for (SimulatedReplica node : group.nodes.values()) {
      Map<String, String> status = new HashMap<>();
      node.transactions().describe(status);
      lostToMissedRanges += Long.parseLong(status.get("transactions.missedDependencies"));
      assertThat(status)
          .as("what is left when all clients are idle")
          .containsEntry("transactions", "0")
          .containsEntry("transactions.waiting", "0");
    }
  }

  private static List<ListTransaction> history(List<TransactionClient> clients) {
    return clients.stream().flatMap(client -> client.history.stream()).toList();
  }

  private static void delete(Path place) throws IOException {
    List<Path> paths;
    try (var walk = Files.walk(place)) {
      paths = walk.sorted(Comparator.reverseOrder()).toList();
    }
    for (Path path : paths) {
      Files.delete(path);
    }
  }
}
