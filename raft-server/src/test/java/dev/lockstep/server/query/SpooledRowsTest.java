package dev.lockstep.server.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.protocol.Column;
import dev.lockstep.protocol.RowBatch;
import dev.lockstep.protocol.WireReader;
import dev.lockstep.server.disk.FileOperations;
import dev.lockstep.server.execute.RowSpool;
import dev.lockstep.server.execute.StatementRefused;
import dev.lockstep.server.request.MemoryBudget;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SpooledRowsTest {
  private static final List<Column> COLUMNS = List.of(new Column("a", "", ""));

  @TempDir Path directory;

  @Test
  void rowsOfAllSizesComeBackAsTheLastRunWroteThem() throws Exception {
    RowSpool spool = new RowSpool(directory, new FileOperations());
    spool.begin(COLUMNS);
    spool.add(new byte[100_000], 100_000);
    spool.begin(COLUMNS);
    Random random = new Random(1);
    ByteArrayOutputStream written = new ByteArrayOutputStream();
    for (int i = 0; i < 100_000; i++) {
      byte[] row = new byte[1 + random.nextInt(i % 10_000 == 0 ? 600_000 : 9)];
      random.nextBytes(row);
      spool.add(row, row.length);
      written.writeBytes(row);
    }
    spool.end();

    ByteArrayOutputStream read = new ByteArrayOutputStream();
    int count = 0;
    try (SpooledRows rows = new SpooledRows(spool, "")) {
      while (!rows.exhausted()) {
        RowBatch batch = rows.next(0, bytes -> {});
        assertThat(batch.rowCount() == 1 || batch.byteCount() <= QueryCursor.BATCH_BYTES).isTrue();
        WireReader in = batch.reader();
        for (int i = 0; i < batch.byteCount(); i++) {
          read.write(in.readByte());
        }
        count += batch.rowCount();
      }
    }
    assertThat(count).isEqualTo(100_000);
    assertThat(read.toByteArray()).isEqualTo(written.toByteArray());
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void aRowForWhichMemoryIsShortCanBeAskedForAgain() throws Exception {
    RowSpool spool = new RowSpool(directory, new FileOperations());
    spool.begin(COLUMNS);
    spool.add(new byte[10], 10);
    spool.add(new byte[100_000], 100_000);
    spool.end();
    MemoryBudget budget = new MemoryBudget(200_000);
    budget.take(150_000);

    try (SpooledRows rows = new SpooledRows(spool, "");
        RowsMemory memory = new RowsMemory(budget)) {
      assertThat(rows.next(0, memory).byteCount()).isEqualTo(10);
      assertThatThrownBy(() -> rows.next(0, memory)).isInstanceOf(RowsMemory.ShortException.class);
      budget.release(150_000);
      assertThat(rows.next(0, memory).byteCount()).isEqualTo(100_000);
      assertThat(budget.held()).isGreaterThanOrEqualTo(100_000);
    }
  }

  @Test
  void aResultIsRefusedBeforeItTakesTheRoomThatWritesNeed() throws Exception {
    byte[] row = new byte[1 << 20];
    long[] free = {(256L + 40) << 20};
    FileOperations disk =
        new FileOperations() {
          @Override
          public long usableBytes(Path ignored) {
            return free[0];
          }
        };
    RowSpool spool = new RowSpool(directory, disk);
    spool.begin(COLUMNS);

    assertThatThrownBy(
            () -> {
              while (free[0] > 0) {
                spool.add(row, row.length);
                free[0] -= row.length;
              }
            })
        .isInstanceOf(StatementRefused.class)
        .hasMessageContaining("no room");
    long reserve = Math.min(256L << 20, directory.toFile().getTotalSpace() / 20);
    assertThat(free[0]).isGreaterThan(reserve + (20 << 20));
    assertThat(spool.hasRefused()).isTrue();
    assertThat(directory).isEmptyDirectory();
  }
}
