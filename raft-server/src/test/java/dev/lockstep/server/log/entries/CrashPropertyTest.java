package dev.lockstep.server.log.entries;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Random changes, with a failure at a random call of the disk, during starts too. The process or
 * the machine ends then. The log must open, with the interrupted change whole or not at all.
 *
 * <p>{@code -Dlockstep.crashes=N} runs more crashes, {@code -Dlockstep.crashes.seed=N} others.
 */
final class CrashPropertyTest {
  private static final int CRASHES_PER_LOG = 50;
  private static final long FIRST_SEED = Long.getLong("lockstep.crashes.seed", 1);
  private static final int LOGS = Integer.getInteger("lockstep.crashes", 2_000) / CRASHES_PER_LOG;

  @Test
  void nothingSyncedIsLostAndNoHealthyLogIsRefused() {
    runSeeds(FIRST_SEED, LOGS);
  }

  @Test
  @Tag("slow")
  void nothingSyncedIsLostWithFurtherSeeds() {
    runSeeds(FIRST_SEED + LOGS, 360);
  }

  private static void runSeeds(long firstSeed, int logs) {
    for (long seed = firstSeed; seed < firstSeed + logs; seed++) {
      try {
        new History(seed).run();
      } catch (IOException | RuntimeException | AssertionError e) {
        throw new AssertionError("with -Dlockstep.crashes.seed=" + seed, e);
      }
    }
  }

  private static final class History {
    private final Random random;
    private final SimulatedDisk disk;

    /** With entries of one size, the remains of a torn write fit the next one best. */
    private final boolean uniform;

    private LogContent acknowledged = new LogContent(1, List.of());
    private LogContent attempted = acknowledged;
    private long nowNanos;

    History(long seed) {
      random = new Random(seed);
      disk = new SimulatedDisk(random);
      uniform = seed % 3 == 0;
    }

    void run() throws IOException {
      for (int crash = 0; crash < CRASHES_PER_LOG; crash++) {
        if (random.nextInt(4) == 0) {
          disk.failAfter(random.nextInt(30), random.nextBoolean());
        }
        try (EntryLog log = disk.openLog(random.nextBoolean() ? 0 : Long.MAX_VALUE)) {
          workUntilFailure(log);
        } catch (IOException e) {
          if (!e.getMessage().startsWith("simulated")) {
            throw e;
          }
        }
        assertThat(disk.openFiles()).isZero();
        disk.heal();
        if (random.nextInt(3) > 0) {
          disk.losePower();
        }
      }
    }

    private void workUntilFailure(EntryLog log) throws IOException {
      disk.heal();
      LogContent found = LogContent.of(log);
      assertThat(found).isIn(acknowledged, attempted);
      acknowledged = found;
      attempted = found;
      disk.spaceToSpare(random.nextInt(5) > 0);
      disk.failAfter(random.nextInt(random.nextBoolean() ? 4 : 120), random.nextBoolean());
      while (!disk.hasFailed() || random.nextInt(5) > 0) {
        assertThat(log.configurations()).isEqualTo(acknowledged.configurations());
        assertThat(log.read(acknowledged.next())).isNull();
        step(log);
        acknowledged = attempted;
      }
    }

    private void step(EntryLog log) throws IOException {
      long first = acknowledged.first();
      int offset = random.nextInt(acknowledged.entries().size() + 3);
      long index = first + offset;
      switch (random.nextInt(30)) {
        case 0, 1 -> {
          attempted = acknowledged.between(first, index - 1);
          log.truncateSuffix(index - 1);
        }
        case 2, 3 -> {
          attempted = acknowledged.between(index, Long.MAX_VALUE);
          log.truncatePrefix(index);
        }
        case 4 -> {
          attempted = new LogContent(index, List.of());
          log.reset(index);
        }
        case 5, 6, 7, 8, 9, 10 -> {
          nowNanos += random.nextLong(Segments.GRACE_NANOS);
          log.maintain(nowNanos);
          log.verifyNext();
        }
        case 11, 12 ->
            assertThat(log.read(index))
                .isEqualTo(index < acknowledged.next() ? acknowledged.entries().get(offset) : null);
        default -> {
          List<Entry> batch = batch();
          attempted = acknowledged.with(batch);
          log.append(batch);
        }
      }
    }

    private List<Entry> batch() {
      List<Entry> batch = new ArrayList<>();
      for (int left = uniform ? 4 : 1 + random.nextInt(4); left > 0; left--) {
        int bytesMax = random.nextInt(50) == 0 ? 10_000 : 600;
        byte[] data = new byte[uniform ? 256 - RecordHeader.BYTES : random.nextInt(bytesMax)];
        if (random.nextBoolean()) {
          random.nextBytes(data);
        }
        Entry.Type type = Entry.Type.of(1 + random.nextInt(3));
        batch.add(
            new Entry(
                acknowledged.next() + batch.size(),
                1L + random.nextInt(9),
                type,
                ByteBuffer.wrap(data)));
      }
      return batch;
    }
  }
}
