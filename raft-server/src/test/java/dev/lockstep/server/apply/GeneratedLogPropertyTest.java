package dev.lockstep.server.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.apply.GeneratedFollower.Fate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Random schemas, statements and logs: several replicas apply the same log under different
 * circumstances and must be alike in results, digests and content. See CONTRIBUTING.md.
 */
@Timeout(value = 45, unit = TimeUnit.MINUTES)
final class GeneratedLogPropertyTest {
  private static final int THREADS = 2;
  private static final long FIRST = Long.getLong("lockstep.generator.first", 0);
  private static final long CASES = Long.getLong("lockstep.generator.cases", 120);

  /** A log with feeds takes several times as long as one without. */
  private static final long CASES_WITH_FEEDS = Math.max(10, CASES / 20);

  /** A log with the dialect also takes longer, because its statements are translated. */
  private static final long CASES_WITH_DIALECT = Math.max(10, CASES / 12);

  /** The reference replica takes five times as long as another, so not every log gets one. */
  private final int referenceEvery =
      Long.getLong("lockstep.generator.seed") != null
          ? 1
          : Integer.getInteger("lockstep.generator.reference", 10);

  private final GeneratorCounts counts = new GeneratorCounts();
  private final List<AssertionError> failures = new ArrayList<>();

  private enum Subject {
    ANY,
    FEEDS,
    TRIGGERS,
    BUILDS,
    DIALECT,
    LEDGER
  }

  @Test
  void afterTriggersFireAlikeOnAllReplicas() throws Exception {
    runCases(FIRST, Math.max(3, CASES / 50), Subject.TRIGGERS);
  }

  @Test
  void indexesAreBuiltAlikeOnAllReplicas() throws Exception {
    runCases(FIRST, Math.max(5, CASES / 20), Subject.BUILDS);
  }

  @Test
  void replicasAreAlikeWhateverHappensToThem() throws Exception {
    runCases(FIRST, CASES, Subject.ANY);
  }

  @Test
  void feedsGiveTheTablesAndAreAlikeOnAllReplicas() throws Exception {
    runCases(FIRST, CASES_WITH_FEEDS, Subject.FEEDS);
  }

  @Test
  void replicasAreAlikeUnderTheDialectInAnyZone() throws Exception {
    runWithDialect(FIRST, CASES_WITH_DIALECT, Subject.DIALECT);
  }

  @Test
  void deferredTriggersDefaultPrivilegesAndHeldValuesAreAlikeOnAllReplicas() throws Exception {
    runWithDialect(FIRST, CASES_WITH_DIALECT / 2, Subject.LEDGER);
  }

  @Test
  @Tag("slow")
  @Tag("release")
  void replicasAreAlikeUnderTheDialectWithFurtherSeeds() throws Exception {
    runWithDialect(FIRST + CASES_WITH_DIALECT, 40, Subject.DIALECT);
  }

  private void runWithDialect(long firstSeed, long count, Subject subject) throws Exception {
    runCases(firstSeed, count, subject);

    assertThat(counts.refusals()).as("statements that never reached a replica").isEmpty();
  }

  @Test
  @Tag("slow")
  @Tag("release")
  void replicasAreAlikeWithFurtherSeeds() throws Exception {
    runCases(FIRST + CASES, 480, Subject.ANY);
  }

  @Test
  @Tag("slow")
  @Tag("release")
  void feedsAreAlikeWithFurtherSeeds() throws Exception {
    runCases(FIRST + CASES_WITH_FEEDS, 30, Subject.FEEDS);
  }

  private void runCases(long firstSeed, long count, Subject subject) throws Exception {
    Long only = Long.getLong("lockstep.generator.seed");
    long first = only != null ? only : firstSeed;
    long cases = only != null ? 1 : count;
    int failuresMax = Integer.getInteger("lockstep.generator.failures", 1);
    Path memory = Path.of("/dev/shm");
    Path place =
        Files.isWritable(memory)
            ? Files.createTempDirectory(memory, "lockstep-generator")
            : Files.createTempDirectory("lockstep-generator");
    AtomicLong next = new AtomicLong(first);
    ExecutorService threads = Executors.newFixedThreadPool(THREADS);
    try {
      List<Future<?>> running = new ArrayList<>();
      for (int i = 0; i < THREADS; i++) {
        running.add(
            threads.submit(() -> {
              long seed;
              while ((seed = next.getAndIncrement()) < first + cases
                  && failureCount() < failuresMax) {
                run(seed, place.resolve(Long.toString(seed)), subject);
              }
              return null;
            }));
      }
      for (Future<?> each : running) {
        each.get();
      }
    } catch (ExecutionException e) {
      throw new AssertionError(e.getCause());
    } finally {
      threads.shutdownNow();
      GeneratedFollower.delete(place);
    }
    System.out.printf("seeds %d to %d: %s%n", first, next.get() - 1, counts);
    if (Boolean.getBoolean("lockstep.generator.print")) {
      System.out.println(counts.refusals());
    }
    for (AssertionError failure : failures) {
      System.out.println(failure.getMessage());
    }
    assertThat(failures).isEmpty();
  }

  private synchronized int failureCount() {
    return failures.size();
  }

  private synchronized void failed(AssertionError failure) {
    failures.add(failure);
  }

  private void run(long seed, Path place, Subject subject) throws IOException, SQLException {
    Files.createDirectory(place);
    GeneratedDice dice = new GeneratedDice(seed);
    int entries = dice.between(8, dice.percent(3) ? 150 : 32);
    GeneratedLog log;
    try {
      log =
          switch (subject) {
            case ANY -> LogGenerator.generate(place, dice.split(), entries, counts);
            case FEEDS -> LogGenerator.generateWithFeeds(place, dice.split(), entries + 15, counts);
            case TRIGGERS ->
                LogGenerator.generateWithTriggers(place, dice.split(), entries, counts);
            case BUILDS ->
                LogGenerator.generateWithBuilds(place, dice.split(), entries + 40, counts);
            case DIALECT ->
                LogGenerator.generateWithDialect(
                    place, dice.split(), GeneratedBookings::new, entries, counts);
            case LEDGER ->
                LogGenerator.generateWithDialect(
                    place, dice.split(), GeneratedLedger::new, entries, counts);
          };
    } catch (RuntimeException | AssertionError e) {
      failed(new AssertionError("seed " + seed + ": the leader failed", e));
      e.printStackTrace(System.out);
      return;
    }
    try {
      for (Fate fate : Fate.values()) {
        if (fate == Fate.REFERENCE && seed % referenceEvery != 0) {
          continue;
        }
        counts.add("replicas " + fate);
        GeneratedFollower.run(
            log, Files.createDirectory(place.resolve(fate.name())), dice.split(), fate, counts);
      }
    } catch (RuntimeException | AssertionError e) {
      List<byte[]> shrunk = LogShrinker.shrink(log.commands(), seed, place);
      failed(
          new AssertionError(
              "seed %d (run it alone: -Dlockstep.generator.seed=%d): %s%n%s"
                  .formatted(seed, seed, e, GeneratedLog.print(shrunk)),
              e));
    } finally {
      GeneratedFollower.delete(place);
    }
  }
}
