package dev.lockstep.server.log.entries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class EntryLogTest {
  private final SimulatedDisk disk = new SimulatedDisk(new Random(1));

  @AfterEach
  void noFileStaysOpen() {
    assertThat(disk.openFiles()).isZero();
  }

  private static void append(EntryLog log, byte[] data) throws IOException {
    log.append(List.of(new Entry(log.lastIndex() + 1, 7, Entry.Type.DATA, ByteBuffer.wrap(data))));
  }

  /** Each batch has 256 bytes, without padding. */
  private static void append(EntryLog log, int count) throws IOException {
    for (int i = 0; i < count; i++) {
      append(log, new byte[256 - Blocks.BYTES - RecordHeader.BYTES]);
    }
  }

  private LogContent writeAndClose(int count) throws IOException {
    try (EntryLog log = disk.openLog(0)) {
      append(log, count);
      return LogContent.of(log);
    }
  }

  private void assertRefused(String words) {
    int writes = disk.calls("write");
    assertThatThrownBy(() -> disk.openLog(0))
        .isInstanceOf(DamagedLogException.class)
        .hasMessageContaining(words);
    assertThat(disk.calls("write")).isEqualTo(writes);
  }

  @Test
  void aBatchTakesOneWriteAndOneSync() throws IOException {
    try (EntryLog log = disk.openLog(0)) {
      int writes = disk.calls("write");
      int syncs = disk.calls("sync");

      log.append(
          LongStream.rangeClosed(1, 20)
              .mapToObj(i -> new Entry(i, 1, Entry.Type.DATA, ByteBuffer.allocate(9)))
              .toList());

      assertThat(disk.calls("write")).isEqualTo(writes + 1);
      assertThat(disk.calls("sync")).isEqualTo(syncs + 1);
    }
  }

  @Test
  void everyFlippedByteIsFoundOrChangesNoEntry() throws IOException {
    LogContent written = writeAndClose(10);
    int found = 0;
    for (long segment = 1; segment <= 2; segment++) {
      byte[] original = disk.bytesOf(segment).clone();
      for (int position = 0; position < original.length; position++) {
        disk.bytesOf(segment)[position] ^= 0x10;
        try (EntryLog log = disk.openLog(0)) {
          assertThat(LogContent.of(log)).isEqualTo(written);
        } catch (DamagedLogException e) {
          assertThat(e).hasMessageContaining(Segment.nameOf(segment));
          found++;
        }
        System.arraycopy(original, 0, disk.bytesOf(segment), 0, original.length);
      }
    }
    assertThat(found).isGreaterThan(10 * 256);
  }

  @Test
  void aSegmentThatWasNotPreallocatedTakesSmallBatchesOnAFullDisk() throws IOException {
    try (EntryLog log = EntryLog.open(disk, 0)) {
      append(log, new byte[SegmentSizes.DEFAULT.firstBytes()]);
      log.maintain(0);
      disk.fill();

      for (int i = 0; i < 8; i++) {
        append(log, new byte[100]);
        log.maintain(0);
      }

      assertThat(log.lastIndex()).isEqualTo(9);
    }
  }

  @Test
  void anIdleLogConfirmsItsLastBatchOnce() throws IOException {
    try (EntryLog log = disk.openLog(0)) {
      append(log, 1);
      int syncs = disk.calls("sync");
      for (int second = 0; second < 5; second++) {
        log.maintain(second * EntryLog.IDLE_NANOS);
      }
      assertThat(disk.calls("sync")).isEqualTo(syncs + 1);

      disk.bytesOf(1)[300] ^= 1;

      assertRefused("damaged at byte 128");
    }
  }

  @Test
  void aCopyOfTheLogInATornEntryIsNotTakenForBatches() throws IOException {
    try (EntryLog log = disk.openLog(0)) {
      append(log, 1);
      // The copied headers come to lie at multiples of 64.
      append(log, Arrays.copyOfRange(disk.bytesOf(1), RecordHeader.BYTES, 384));
      Arrays.fill(disk.bytesOf(1), 384, 448, (byte) 0);

      try (EntryLog recovered = disk.openLog(0)) {
        assertThat(recovered.lastIndex()).isEqualTo(1);
      }
    }
  }

  @Test
  void theRecordOfATornWriteDoesNotCompleteTheNextOne() throws IOException {
    byte[] torn;
    try (EntryLog log = disk.openLog(0)) {
      append(log, new byte[] {1});
      torn = disk.bytesOf(1).clone();
    }
    Arrays.fill(disk.bytesOf(1), 128, 512, (byte) 0);
    try (EntryLog log = disk.openLog(0)) {
      append(log, new byte[] {2});
    }
    // Only the header of the second write has reached the disk.
    System.arraycopy(torn, 192, disk.bytesOf(1), 192, 512);

    try (EntryLog log = disk.openLog(0)) {
      assertThat(log.lastIndex()).isZero();
    }
  }

  @Test
  void anyMissingSegmentIsNoticed() throws IOException {
    writeAndClose(50);
    assertThat(disk.list()).hasSize(3);

    for (String name : disk.list()) {
      disk.rename(name, "elsewhere");
      assertRefused(name + " is missing");
      disk.rename("elsewhere", name);
    }
  }

  @Test
  void aSpareAloneIsNotTakenForAnEmptyLog() throws IOException {
    try (EntryLog log = disk.openLog(0)) {
      append(log, 5);
      log.maintain(0);
    }
    disk.delete(Segment.nameOf(1));

    assertRefused("the segment before it is missing");
  }

  @Test
  void appliedEntriesAreVerifiedAfterTheStart() throws IOException {
    writeAndClose(3_000);
    disk.bytesOf(2)[200] ^= 1;
    long before = disk.bytesRead();

    try (EntryLog log = disk.openLog(3_000)) {
      assertThat(disk.bytesRead() - before).isLessThan(3_000 * 256 / 20);
      assertThatThrownBy(
              () -> {
                for (int left = disk.list().size(); left > 0; left--) {
                  log.verifyNext();
                }
              })
          .hasMessage("000000000002.segment is damaged at byte 64");
    }
  }

  @Test
  void droppedEntriesStayReadableForAWhileAndThenTheirFilesAreReused() throws IOException {
    try (EntryLog log = disk.openLog(0)) {
      append(log, 310);
      log.truncatePrefix(310);
      log.maintain(0);
      log.maintain(Segments.GRACE_NANOS - 1);
      assertThat(log.read(1)).isNotNull();

      log.maintain(Segments.GRACE_NANOS);

      assertThat(log.read(1)).isNull();
      assertThat(disk.openFiles()).isEqualTo(2);
      assertThat(disk.list()).hasSize(5);
      append(log, 60);
      assertThat(disk.list()).hasSize(5);
      disk.spaceToSpare(false);
      log.maintain(Segments.GRACE_NANOS);
      assertThat(disk.list()).hasSize(3);
    }
  }

  @Test
  void nothingIsWrittenAfterAFailedSync() throws IOException {
    try (EntryLog log = disk.openLog(0)) {
      disk.failAfter(1, false);

      assertThatThrownBy(() -> append(log, 1)).hasMessage("simulated failure of sync");

      assertThatThrownBy(() -> append(log, 1)).hasMessageContaining("has failed before");
      assertThat(log.read(1)).isNull();
    }
  }

  @Test
  void realFilesTakeEntriesLargerThanASegmentAndInterruptedReaders(@TempDir Path directory)
      throws IOException {
    byte[] large = new byte[SegmentSizes.DEFAULT.bytesMax() + 1];
    new Random(1).nextBytes(large);
    try (EntryLog log = EntryLog.open(FileDisk.in(directory), 0)) {
      append(log, large);
      append(log, 1);
    }

    try (EntryLog log = EntryLog.open(FileDisk.in(directory), 0)) {
      Thread.currentThread().interrupt();
      Entry read = log.read(1);
      assertThat(Thread.interrupted()).isTrue();
      assertThat(read.data()).isEqualTo(ByteBuffer.wrap(large));
      append(log, 1);
      assertThat(log.read(3)).isNotNull();
    }
  }

  @Test
  void theBytesOfASealedSegmentStayAsTheyAre() throws IOException {
    try (EntryLog log =
        EntryLog.open(disk, 0, new SegmentSizes(512, 512), () -> 0x1122334455667788L)) {
      append(log, "hello".getBytes(StandardCharsets.UTF_8));
      append(log, 1);
    }

    assertThat(HexFormat.of().formatHex(disk.bytesOf(1)).replaceAll(".{64}", "$0\n"))
        .isEqualTo(
            """
            4c4f434b53544550020000000100000000000000887766554433221100020000
            000000000000000000000000000000000000000000000000000000001e5ae986
            8877665544332211400000004000000001000000000000000100000000000000
            00000000000000000000000000000000000000000000000000000000294a2654
            8877665544332211800000008000000001000000000000000100000000000000
            0100000059d7765f0000000000000000000000000000000000000000318ea4a9
            050000000100000000000000070000000000000001d676ff7168656c6c6f0000
            0000000000000000000000000000000000000000000000000000000000000000
            0100000000000000c00000000000000000000000000000000000000000000000
            0000000000000000000000000000000000000000000000000000000000000000
            0000000000000000000000000000000000000000000000000000000000000000
            0000000000000000000000000000000000000000000000000000000000000000
            0000000000000000000000000000000000000000000000000000000000000000
            0000000000000000000000000000000000000000000000000000000000000000
            8877665544332211000100000c0000008877665544332211b5f717e300000000
            00000000000000000000000000000000000000000000000000000000cbaf7303
            """);
  }
}
