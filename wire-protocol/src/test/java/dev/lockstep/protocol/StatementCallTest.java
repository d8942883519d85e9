package dev.lockstep.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class StatementCallTest {
  @Test
  void noTextIsWrittenThatCouldNotBeRead() {
    StatementCall longest = new StatementCall("x".repeat(Limits.SQL_BYTES_MAX));
    WireWriter out = new WireWriter();
    longest.encode(out);
    assertThat(StatementCall.decode(new WireReader(out.toByteArray()))).isEqualTo(longest);

    StatementCall longer = new StatementCall("x".repeat(Limits.SQL_BYTES_MAX - 1) + "é");
    assertThatThrownBy(() -> longer.encode(new WireWriter()))
        .isInstanceOf(ProtocolException.class)
        .hasMessageContaining("statement of more than 1048576 bytes");
  }

  /** So a node may take a request of any kind by the size of its message. */
  @Test
  void theLargestBatchOfSmallNumbersTakesNoMoreMemoryThanItsMessage() {
    byte[] message = encoded(numbers(Limits.BATCH_ROWS_MAX));
    StatementCall.decode(new WireReader(message));
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getThreadAllocatedBytes(Thread.currentThread().getId());

    StatementCall.decode(new WireReader(message));

    assertThat(threads.getThreadAllocatedBytes(Thread.currentThread().getId()) - before)
        .isLessThan(message.length);
  }

  @Test
  void encodedBatchIsMeasuredWithoutACopy() {
    StatementCall batch = numbers(Limits.BATCH_ROWS_MAX).encoded();
    int bytes = WireWriter.sizeOf(batch::encode, Limits.FRAME_BYTES_MAX);
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getThreadAllocatedBytes(Thread.currentThread().getId());

    assertThat(WireWriter.sizeOf(batch::encode, bytes)).isEqualTo(bytes);

    assertThat(threads.getThreadAllocatedBytes(Thread.currentThread().getId()) - before)
        .isLessThan(bytes / 2);
    assertThatThrownBy(() -> WireWriter.sizeOf(batch::encode, bytes - 1))
        .isInstanceOf(ProtocolException.class);
  }

  @Test
  void batchIsEncodedInOneBufferOfItsSize() {
    List<Object[]> rows = new ArrayList<>();
    for (int i = 0; i < 1_000; i++) {
      rows.add(new Object[] {1L << i, -1L << i, "x".repeat(i), new byte[i], 0.5, null});
    }
    StatementCall batch = new StatementCall("INSERT INTO t VALUES (?, ?, ?, ?, ?, ?)", rows);
    int bytes = WireWriter.sizeOf(batch.encoded()::encode, Limits.FRAME_BYTES_MAX);
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getThreadAllocatedBytes(Thread.currentThread().getId());

    StatementCall encoded = batch.encoded();

    // Texts from 128 characters on pass through an array of their own: half of all bytes.
    assertThat(threads.getThreadAllocatedBytes(Thread.currentThread().getId()) - before)
        .isLessThan(2L * bytes);
    assertThat(encoded).isEqualTo(batch);
  }

  private static StatementCall numbers(int count) {
    List<Object[]> rows = new ArrayList<>();
    for (long i = 0; i < count; i++) {
      rows.add(new Object[] {i});
    }
    return new StatementCall("INSERT INTO t VALUES (?)", rows);
  }

  private static byte[] encoded(StatementCall call) {
    WireWriter out = new WireWriter();
    call.encode(out);
    return out.toByteArray();
  }

  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  @Tag("slow")
  void rowsAreTheSameWheneverTheyAreDecoded(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    int columns = 1 + random.nextInt(20);
    List<Object[]> rows = new ArrayList<>();
    for (int i = random.nextInt(500); i >= 0; i--) {
      rows.add(Stream.generate(() -> value(random)).limit(columns).toArray());
    }
    StatementCall call = new StatementCall("INSERT INTO t VALUES (?)", rows);
    byte[] message = encoded(call);

    StatementCall decoded = StatementCall.decode(new WireReader(message));

    assertThat(decoded).isEqualTo(call).hasSameHashCodeAs(call);
    assertThat(decoded.parameterCount()).isEqualTo(columns);
    assertThat(encoded(decoded)).isEqualTo(message);
    assertThat(call.encoded()).isEqualTo(call);
    assertThat(encoded(call.encoded())).isEqualTo(message);
    assertThat(WireWriter.sizeOf(call::encode, Limits.FRAME_BYTES_MAX)).isEqualTo(message.length);
    assertThat(WireWriter.sizeOf(decoded::encode, Limits.FRAME_BYTES_MAX))
        .isEqualTo(message.length);
    int row = random.nextInt(rows.size());
    assertThat(decoded.parameterRows().get(row)).isEqualTo(rows.get(row));
    for (int i = 0; i < 1_000; i++) {
      byte[] changed = message.clone();
      changed[random.nextInt(changed.length)] ^= (byte) (1 << random.nextInt(8));
      readAll(changed);
    }
  }

  /** What makes no sense is refused at once, not where the rows are executed. */
  private static void readAll(byte[] message) {
    StatementCall decoded;
    try {
      decoded = StatementCall.decode(new WireReader(message));
    } catch (ProtocolException e) {
      return;
    }
    for (Object[] row : decoded.parameterRows()) {
      assertThat(row).hasSize(decoded.parameterCount());
    }
  }

  private static Object value(SplittableRandom random) {
    return switch (random.nextInt(5)) {
      case 0 -> null;
      case 1 -> random.nextLong() >> random.nextInt(64);
      case 2 -> random.nextDouble();
      case 3 -> "é".repeat(random.nextInt(200));
      default -> new byte[random.nextInt(200)];
    };
  }

  @Test
  void rowsThatStayEncodedStandBetweenOtherParts() {
    WireWriter out = new WireWriter();
    out.writeString("before");
    numbers(1_003).encode(out);
    out.writeString("behind");

    WireReader in = new WireReader(out.toByteArray());
    in.readString(6, "bytes");
    List<Object[]> rows = StatementCall.decode(in).parameterRows();

    assertThat(in.readString(6, "bytes")).isEqualTo("behind");
    assertThat(rows).hasSize(1_003);
    assertThat(rows.get(1_002)).containsExactly(1_002L);
    assertThatThrownBy(() -> rows.get(1_003)).isInstanceOf(IndexOutOfBoundsException.class);
  }
}
