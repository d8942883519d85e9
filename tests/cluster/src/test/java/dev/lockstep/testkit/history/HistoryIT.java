package dev.lockstep.testkit.history;

import static dev.lockstep.testkit.history.ClientProfile.AUTOSAVING;
import static dev.lockstep.testkit.history.ClientProfile.CERTIFIED;
import static dev.lockstep.testkit.history.ClientProfile.PLAIN;
import static dev.lockstep.testkit.history.ClientProfile.SERIALIZABLE;
import static dev.lockstep.testkit.history.ClientProfile.SQLITE;
import static dev.lockstep.testkit.history.ClientProfile.SQLITE_READ_COMMITTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.backup.ArchiveOptions;
import dev.lockstep.server.backup.ArchivedLog;
import dev.lockstep.server.log.CommittedEntry;
import dev.lockstep.testkit.LocalCluster;
import dev.lockstep.testkit.ProcessCluster;
import dev.lockstep.testkit.ReferenceReplica;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What clients see of a cluster while its leaders are killed, paused and cut off: does each get its
 * isolation level, does anything but a conflict reach them, and does a reference replica come to
 * the same state? The first test has PostgreSQL's kind, and the second SQLite's. {@code
 * -Dlockstep.history.rounds=N} makes it longer.
 */
@Tag("slow")
final class HistoryIT {
  private static final Logger LOG = LoggerFactory.getLogger(HistoryIT.class);
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final int ROUNDS = Integer.getInteger("lockstep.history.rounds", 1);
  private static final int OPERATIONS_BETWEEN = 200;

  @TempDir Path directory;
  private final Clients clients = new Clients();
  private final long seed = System.nanoTime();

  @AfterEach
  void end() {
    clients.close();
  }

  /** What happens to the cluster in one round. */
  private interface Round {
    void run() throws Exception;
  }

  @Test
  void killedAndPartitionedLeadersDoNotShow() throws Exception {
    try (LocalCluster cluster =
        LocalCluster.start(
            directory,
            3,
            config ->
                config.withArchive(
                    ArchiveOptions.of(archive().toString(), Duration.ofDays(1).toMillis(), 7)))) {
      cluster.awaitLeader(PATIENCE);
      check(
          cluster.jdbcUrl(),
          List.of(PLAIN, SERIALIZABLE, CERTIFIED),
          List.of(PLAIN, SERIALIZABLE, AUTOSAVING),
          () -> {
            String killed = cluster.awaitLeader(PATIENCE);
            cluster.kill(killed);
            awaitProgress();
            cluster.start(killed);
            awaitProgress();
            String cutOff = cluster.awaitLeader(PATIENCE);
            cluster.partition(cutOff);
            awaitProgress();
            cluster.heal(cutOff);
            awaitProgress();
            cluster.stop(cluster.awaitLeader(PATIENCE));
            awaitProgress();
            List<String> running = cluster.running();
            for (String id : List.of("n1", "n2", "n3")) {
              if (!running.contains(id)) {
                cluster.start(id);
              }
            }
            awaitProgress();
          });
      String leader = cluster.awaitLeader(PATIENCE);
      Path state = cluster.stateFile(leader);
      cluster.stop(leader);
      compareWithReference(state);
    }
  }

  @Test
  @Tag("release")
  void pausedAndKilledProcessesDoNotShow() throws Exception {
    try (ProcessCluster cluster =
        ProcessCluster.start(
            directory,
            3,
            "--sql-mode=sqlite",
            "--election-timeout-millis",
            "3000",
            "--snapshot-entries",
            "1000",
            "--archive",
            archive().toString())) {
      cluster.awaitLeader(PATIENCE);
      check(
          cluster.jdbcUrl(),
          List.of(SQLITE, SQLITE, SQLITE_READ_COMMITTED),
          List.of(SQLITE, SQLITE_READ_COMMITTED, SQLITE),
          () -> {
            String paused = cluster.awaitLeader(PATIENCE);
            cluster.pause(paused);
            try {
              awaitProgress();
            } finally {
              cluster.resume(paused);
            }
            awaitProgress();
            String killed = cluster.awaitLeader(PATIENCE);
            cluster.kill(killed);
            awaitProgress();
            cluster.start(killed);
            awaitProgress();
          });
      String leader = cluster.awaitLeader(PATIENCE);
      cluster.stop(leader);
      compareWithReference(cluster.stateFile(leader));
    }
  }

  private Path archive() {
    return directory.resolve("archive");
  }

  /**
   * A reference replica applies the archived log, and must come to this state of a stopped node.
   */
  private void compareWithReference(Path state) throws Exception {
    long last = ReferenceReplica.appliedIndexOf(state);
    await()
        .atMost(PATIENCE)
        .ignoreExceptions()
        .until(() -> ArchivedLog.read(archive()).entries().containsKey(last));
    ArchivedLog log = ArchivedLog.read(archive());
    try (ReferenceReplica reference = ReferenceReplica.of(log.base())) {
      long first = log.base().manifest().state().index();
      Collection<CommittedEntry> entries = log.entries().subMap(first, false, last, true).values();
      assertThat(entries).as("entries after the first base backup").isNotEmpty();
      for (CommittedEntry entry : entries) {
        reference.apply(entry.index(), entry.term(), entry.command());
      }
      reference.assertSameAs(state);
    }
  }

  /** Runs one client of each kind for each of its profiles, but only two of jobs. */
  private void check(
      String url, List<ClientProfile> ofLists, List<ClientProfile> ofOthers, Round round)
      throws Exception {
    LOG.info("seed {}", seed);
    ListClient.Lists lists = new ListClient.Lists(url, 6, clients);
    BankClient.Bank bank = new BankClient.Bank(url, 10, clients);
    RegisterClient.Registers registers = new RegisterClient.Registers(url, 10, clients);
    JobClient.Jobs jobs = new JobClient.Jobs(url, clients);
    jobs.create();
    lists.createTables();
    bank.open();
    registers.create();
    Random random = new Random(seed);
    for (ClientProfile profile : ofLists) {
      long own = random.nextLong();
      clients.start(() -> new ListClient(lists, new Random(own), profile));
    }
    for (ClientProfile profile : ofOthers) {
      long own = random.nextLong();
      clients.start(() -> new BankClient(bank, new Random(own), profile));
      clients.start(() -> new RegisterClient(registers, new Random(own), profile));
    }
    for (ClientProfile profile : List.of(ofOthers.get(0), AUTOSAVING)) {
      long own = random.nextLong();
      clients.start(() -> new JobClient(jobs, new Random(own), profile));
    }
    awaitProgress();

    for (int i = 0; i < ROUNDS; i++) {
      round.run();
    }

    clients.finish();
    List<ListTransaction> history = lists.finish();
    LOG.info("{}; {} transactions of lists", clients, history.size());
    assertThat(ListAppendChecker.check(history)).isEmpty();
    assertThat(bank.wrongAnswers()).isEmpty();
    assertThat(registers.wrong()).as("registers that were not linearizable").isEmpty();
    clients.assertNothingUnexpected();
    jobs.assertAcknowledgedTokensAreStored();
  }

  private void awaitProgress() {
    long goal = clients.done() + OPERATIONS_BETWEEN;
    await().atMost(PATIENCE).until(() -> clients.done() > goal);
  }
}
