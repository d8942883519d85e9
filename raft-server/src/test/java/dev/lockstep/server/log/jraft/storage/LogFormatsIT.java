package dev.lockstep.server.log.jraft.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.google.common.primitives.Longs;
import dev.lockstep.server.log.entries.Entry;
import dev.lockstep.server.log.entries.EntryLog;
import dev.lockstep.server.log.entries.FileDisk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.LongStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.DBOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Converts a log that the release before wrote. That node took two snapshots, was restarted, and
 * was killed after its 100th insert: so entries are in RocksDB's tables and its write-ahead log.
 */
final class LogFormatsIT {
  private static final String WRITE_AHEAD_LOG = "log/000010.log";

  @TempDir Path root;
  private Path member;

  /** The steps of a conversion, in their order. */
  enum Step {
    COPY_BEGUN,
    COPY_RENAMED,
    OLD_LOG_GIVEN_UP,
    OLD_LOG_PARTLY_DELETED
  }

  /** Writes a log in the layout of SOFAJRaft's {@code RocksDBLogStorage}. */
  private static final class OldLog implements AutoCloseable {
    private final DBOptions options =
        new DBOptions().setCreateIfMissing(true).setCreateMissingColumnFamilies(true);
    private final List<ColumnFamilyHandle> families = new ArrayList<>();
    private final RocksDB database;

    OldLog(Path directory) throws RocksDBException {
      database =
          RocksDB.open(
              options,
              directory.toString(),
              List.of(
                  new ColumnFamilyDescriptor("Configuration".getBytes(StandardCharsets.UTF_8)),
                  new ColumnFamilyDescriptor(RocksDB.DEFAULT_COLUMN_FAMILY)),
              families);
    }

    void put(long index, byte[] entry) throws RocksDBException {
      database.put(Longs.toByteArray(index), entry);
    }

    void setFirstIndex(long index) throws RocksDBException {
      byte[] key = "meta/firstLogIndex".getBytes(StandardCharsets.UTF_8);
      database.put(families.getFirst(), key, Longs.toByteArray(index));
    }

    @Override
    public void close() {
      families.forEach(ColumnFamilyHandle::close);
      database.close();
      options.close();
    }
  }

  @BeforeEach
  void unpack() throws IOException {
    member = unpack("node");
  }

  private Path unpack(String name) throws IOException {
    try (ZipInputStream zip =
        new ZipInputStream(getClass().getResourceAsStream("/data-of-format-1.zip"))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Path file = root.resolve(name).resolve(entry.getName());
        if (!entry.isDirectory()) {
          Files.createDirectories(file.getParent());
          Files.copy(zip, file);
        }
      }
    }
    return root.resolve(name).resolve("shop/log");
  }

  private static List<Entry> upgrade(Path directory) throws IOException {
    new LogFormats(directory).upgrade();
    assertThat(directory.toFile().list()).containsOnly("entries", "meta", "snapshots");
    List<Entry> entries = new ArrayList<>();
    try (EntryLog log = open(directory)) {
      for (long index = log.firstIndex(); index <= log.lastIndex(); index++) {
        entries.add(log.read(index));
      }
    }
    return entries;
  }

  private static EntryLog open(Path directory) throws IOException {
    return EntryLog.open(FileDisk.in(directory.resolve("entries")), 0);
  }

  @Test
  void allEntriesFromTheStoredFirstIndexAreKept() throws IOException {
    Files.createFile(member.resolve("librocksdbjni-linux64.so"));

    List<Entry> entries = upgrade(member);

    assertThat(entries.get(0).index()).isEqualTo(31);
    assertThat(entries).extracting(Entry::type).contains(Entry.Type.CONFIGURATION);
    assertThat(
            entries.stream()
                .map(entry -> StandardCharsets.ISO_8859_1.decode(entry.data().duplicate()))
                .toList()
                .toString())
        .containsSubsequence(
            LongStream.rangeClosed(31, 100).mapToObj(id -> "'note " + id + "'").toList());
    assertThat(upgrade(member)).isEqualTo(entries);
  }

  @ParameterizedTest
  @EnumSource
  void aCrashAfterAnyStepLosesNothing(Step last) throws IOException {
    Path other = unpack("other");
    List<Entry> expected = upgrade(other);
    Path copy = Files.createDirectory(member.resolve("converting-1")).resolve("copy");
    for (Step step : EnumSet.range(Step.COPY_BEGUN, last)) {
      switch (step) {
        case COPY_BEGUN -> Files.move(other.resolve("entries"), copy);
        case COPY_RENAMED -> Files.move(copy, member.resolve("entries"));
        case OLD_LOG_GIVEN_UP -> Files.delete(member.resolve("log/CURRENT"));
        case OLD_LOG_PARTLY_DELETED -> Files.delete(member.resolve(WRITE_AHEAD_LOG));
      }
    }

    assertThat(upgrade(member)).isEqualTo(expected);
  }

  /** The old version may have run between a crash and the next conversion. */
  @Test
  void anOutdatedCopyIsReplaced() throws IOException {
    open(member).close();

    assertThat(upgrade(member)).isEqualTo(upgrade(unpack("other")));
  }

  @Test
  void theRemedyForAMissingRocksDbNamesTheTestedVersion() {
    assertThat(RocksDB.class.getProtectionDomain().getCodeSource().getLocation().getPath())
        .endsWith("rocksdbjni-" + ConverterProcess.ROCKSDB_VERSION + ".jar");
  }

  @Test
  void thePlaceholderOfAResetIsLeftOut() throws Exception {
    upgrade(member);
    LogEntry placeholder = new LogEntry(EntryType.ENTRY_TYPE_NO_OP);
    placeholder.setId(new LogId(500, 0));
    try (OldLog old = new OldLog(member.resolve("log"))) {
      old.put(500, StoredEntries.encode(placeholder));
      old.setFirstIndex(500);
    }

    assertThat(upgrade(member)).isEmpty();
    try (EntryLog log = open(member)) {
      assertThat(log.firstIndex()).isEqualTo(500);
    }
  }

  @Test
  void aResetThatACrashInterruptedIsFinished() throws IOException {
    Files.createFile(member.resolve("log.resetting"));
    Files.delete(member.resolve("log/CURRENT"));

    assertThat(upgrade(member)).isEmpty();
  }

  @Test
  void aTornLastWriteIsDropped() throws IOException {
    List<Entry> all = upgrade(unpack("other"));
    byte[] bytes = Files.readAllBytes(member.resolve(WRITE_AHEAD_LOG));
    Files.write(member.resolve(WRITE_AHEAD_LOG), Arrays.copyOf(bytes, bytes.length - 3));
    // As a process leaves it that is killed while it opens the log.
    Files.createFile(member.resolve("log/000060.log"));

    assertThat(upgrade(member)).isEqualTo(all.subList(0, all.size() - 1));
  }

  @Test
  void aLastWriteWhoseFirstBlockIsMissingIsDropped() throws Exception {
    Entry first = upgrade(member).get(0);
    byte[] encoded = StoredEntries.encode(StoredEntries.toEngine(first));
    try (OldLog old = new OldLog(member.resolve("log"));
        DirectoryStream<Path> files = Files.newDirectoryStream(member.resolve("log"), "*.log")) {
      Path file = files.iterator().next();
      old.put(first.index(), encoded);
      int end = (int) Files.size(file);
      old.put(first.index() + 1, new byte[100_000]);
      byte[] bytes = Files.readAllBytes(file);
      Arrays.fill(bytes, end, 32 << 10, (byte) 0);
      Files.write(file, bytes);
    }

    assertThat(upgrade(member)).containsExactly(first);
  }

  @Test
  void aDamagedLogIsRefusedAndStaysAsItIs() throws IOException {
    for (String name : List.of(WRITE_AHEAD_LOG, "log/000008.sst")) {
      byte[] original = Files.readAllBytes(member.resolve(name));
      for (int position : new int[] {0, 5, 6, 40, original.length / 3}) {
        byte[] damaged = original.clone();
        damaged[position] ^= 0x10;
        Files.write(member.resolve(name), damaged);
        assertRefused();
      }
      Files.write(member.resolve(name), original);
    }
    Files.move(member.resolve("log/000008.sst"), root.resolve("away"));
    assertRefused();
    Files.move(root.resolve("away"), member.resolve("log/000008.sst"));

    assertThat(upgrade(member)).isEqualTo(upgrade(unpack("other")));
  }

  private void assertRefused() {
    assertThatThrownBy(() -> upgrade(member))
        .hasMessageContainingAll("damaged", "OPERATIONS.md", member.toString());
    assertThat(member.toFile().list()).containsOnly("log", "meta", "snapshots");
  }
}
