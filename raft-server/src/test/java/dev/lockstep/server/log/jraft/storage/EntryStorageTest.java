package dev.lockstep.server.log.jraft.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alipay.sofa.jraft.conf.ConfigurationManager;
import com.alipay.sofa.jraft.core.NodeMetrics;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.codec.v2.LogEntryV2CodecFactory;
import com.alipay.sofa.jraft.option.LogManagerOptions;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.LogManager;
import com.alipay.sofa.jraft.storage.impl.LogManagerImpl;
import dev.lockstep.server.log.entries.SimulatedDisk;
import dev.lockstep.server.log.jraft.ListMachine;
import dev.lockstep.server.log.jraft.LogCluster;
import dev.lockstep.server.log.jraft.internals.EngineSettings;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Whatever fails in the log of a member, somebody is told, and nobody waits for ever. */
@Timeout(60)
final class EntryStorageTest {
  @TempDir Path root;
  private final SimulatedDisk disk = new SimulatedDisk(new Random(1));
  private long appliedIndex;
  private EntryStorage log;
  private final List<String> told = new ArrayList<>();

  @BeforeEach
  void open() throws Exception {
    EngineSettings.apply();
    Files.createDirectories(root.resolve("snapshots"));
    log = create();
    LogStorageOptions options = new LogStorageOptions();
    options.setGroupId("shop");
    options.setConfigurationManager(new ConfigurationManager());
    options.setLogEntryCodecFactory(LogEntryV2CodecFactory.getInstance());
    assertThat(log.init(options)).isTrue();
    log.whenBroken(told::add);
  }

  private EntryStorage create() throws Exception {
    LogCluster cluster = new LogCluster(root, 1);
    EngineStorage storage = new EngineStorage(cluster.options("n0"), new ListMachine());
    return new EntryStorage(
        root.resolve("log"), root.resolve("snapshots"), () -> disk.openLog(appliedIndex), storage);
  }

  @AfterEach
  void close() {
    log.shutdown();
  }

  private static LogEntry entry(long index, String text) {
    LogEntry entry = new LogEntry(EntryType.ENTRY_TYPE_DATA);
    fill(entry, index, text);
    return entry;
  }

  private static void fill(LogEntry entry, long index, String text) {
    entry.setId(new LogId(index, 7));
    entry.setData(ByteBuffer.wrap(text.getBytes(java.nio.charset.StandardCharsets.UTF_8)));
  }

  private CompletableFuture<Void> waitsFor(long index) {
    return CompletableFuture.runAsync(() -> log.awaitDurable(index));
  }

  private void assertToldAndEnded(CompletableFuture<Void> waiting) {
    assertThatThrownBy(() -> waiting.get(30, TimeUnit.SECONDS))
        .hasMessageContaining("could not be written");
    assertThat(told).hasSize(1);
  }

  /** One for which there is no memory so many times. */
  private static LogEntry large(int failures) {
    int[] left = {failures};
    LogEntry large =
        new LogEntry(EntryType.ENTRY_TYPE_DATA) {
          @Override
          public ByteBuffer getData() {
            if (left[0]-- > 0) {
              throw new OutOfMemoryError("for one message");
            }
            return super.getData();
          }
        };
    fill(large, 1, "large");
    return large;
  }

  @Test
  void anEntryThatFindsMemoryALittleLaterIsWritten() {
    assertThat(log.appendEntries(List.of(large(1)))).isEqualTo(1);
    assertThat(log.getEntry(1).getData().remaining()).isEqualTo(5);
    assertThat(told).isEmpty();
  }

  @Test
  void anEntryThatCannotBeEncoded() {
    log.tryForMemory(2);
    CompletableFuture<Void> waiting = waitsFor(1);

    assertThat(log.appendEntries(List.of(large(Integer.MAX_VALUE)))).isZero();

    assertToldAndEnded(waiting);
  }

  @Test
  void aBeginningThatCannotBeCutOff() throws Exception {
    log.appendEntries(List.of(entry(1, "a"), entry(2, "b")));
    CompletableFuture<Void> waiting = waitsFor(3);
    Files.delete(root.resolve("snapshots"));

    assertThat(log.truncatePrefix(2)).isFalse();

    assertToldAndEnded(waiting);
  }

  @Test
  void anEntryThatIsDamagedOnTheDisk() {
    List<LogEntry> entries = new ArrayList<>();
    for (int index = 1; index <= 600; index++) {
      entries.add(entry(index, "x"));
    }
    log.appendEntries(entries);
    // The first entry's data, behind the headers of its segment, its batch and itself.
    disk.bytesOf(2)[64 + 64 + 25] ^= 1;

    assertThat(log.getEntry(1)).isNull();

    assertThat(told).hasSize(1);
    assertThat(told.get(0)).startsWith("the entry at index 1 could not be read");
  }

  @Test
  void damageInAppliedEntriesIsFoundWithoutAReader() throws Exception {
    log.appendEntries(List.of(entry(1, "x".repeat(1_000))));
    log.appendEntries(List.of(entry(2, "x".repeat(2_000))));
    log.shutdown();
    disk.bytesOf(1)[500] ^= 1;
    appliedIndex = 2;
    CompletableFuture<String> reason = new CompletableFuture<>();

    open();
    log.whenBroken(reason::complete);

    assertThat(reason.get()).contains("000000000001.segment is damaged at byte", "OPERATIONS.md");
  }

  @Test
  void theEngineLearnsTheTermOfALargeEntryWithoutReadingItAgain() throws Exception {
    log.appendEntries(List.of(entry(1, "x".repeat(5 << 20)), entry(2, "small")));
    log.shutdown();
    LogManager engine = openByEngine();
    try {
      assertThat(engine.getTerm(1)).isEqualTo(7);
      assertThat(engine.getEntry(1).getData().remaining()).isEqualTo(5 << 20);
      disk.bytesOf(2)[1_000] ^= 1;

      assertThat(engine.getTerm(1)).isEqualTo(7);
      assertThatThrownBy(() -> log.getEntry(1).getData()).hasMessageContaining("no longer be read");
      assertThat(log.appendEntry(entry(3, "refused after the damage"))).isFalse();
    } finally {
      engine.shutdown();
      engine.join();
    }
  }

  @Test
  void theTermOfALargeEntryIsForgottenWhenItIsReplaced() throws Exception {
    log.appendEntries(List.of(entry(1, "x".repeat(300_000)), entry(2, "small")));
    log.shutdown();
    LogManager engine = openByEngine();
    try {
      assertThat(engine.getTerm(1)).isEqualTo(7);
      LogEntry replaced = engine.getEntry(1);
      LogEntry other = entry(1, "other");
      other.getId().setTerm(8);

      log.truncateSuffix(0);
      log.appendEntries(List.of(other, entry(2, "x".repeat(5 << 20))));

      assertThat(engine.getTerm(1)).isEqualTo(8);
      assertThatThrownBy(replaced::getData).hasMessageContaining("no longer be read");
    } finally {
      engine.shutdown();
      engine.join();
    }
  }

  private LogManager openByEngine() throws Exception {
    log = create();
    LogManagerOptions options = new LogManagerOptions();
    options.setGroupId("shop");
    options.setLogStorage(log);
    options.setConfigurationManager(new ConfigurationManager());
    options.setRaftOptions(new RaftOptions());
    options.setNodeMetrics(new NodeMetrics(false));
    LogManager engine = new LogManagerImpl();
    assertThat(engine.init(options)).isTrue();
    return engine;
  }

  @Test
  void theLastEntriesAreNotReadFromTheDisk() {
    List<LogEntry> entries = new ArrayList<>();
    for (int index = 1; index <= 600; index++) {
      entries.add(entry(index, "x".repeat(index)));
    }
    LogEntry last = entries.get(599);
    log.appendEntries(entries);
    // The engine does so when it cuts off an end.
    last.getId().setTerm(99);

    assertThat(log.getEntry(600)).isSameAs(log.getEntry(600));
    assertThat(log.getEntry(600).getId()).isEqualTo(new LogId(600, 7));
    assertThat(log.getEntry(1)).isNotSameAs(log.getEntry(1));
    assertThat(log.getEntry(1).getData().remaining()).isEqualTo(1);
    log.truncateSuffix(590);
    assertThat(log.getEntry(600)).isNull();
    log.appendEntries(List.of(entry(591, "new")));
    assertThat(log.getEntry(591).getData().remaining()).isEqualTo(3);
    assertThat(told).isEmpty();
  }
}
