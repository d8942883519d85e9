package dev.lockstep.server.log.jraft.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alipay.sofa.jraft.conf.ConfigurationManager;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.snapshot.Snapshot;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotMetaTable;
import dev.lockstep.server.log.LogOptions;
import dev.lockstep.server.log.entries.SimulatedDisk;
import dev.lockstep.server.log.jraft.ListMachine;
import dev.lockstep.server.log.jraft.LogCluster;
import dev.lockstep.server.log.jraft.internals.EngineSettings;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Fails each call of the disk in turn, and looks at what the engine is told and what is left. */
@Timeout(300)
final class StorageFaultTest {
  private static final String GROUP = "storage-faults";

  @TempDir Path root;

  @Test
  void everyFailureIsReportedAndEverythingIsReleased() throws Exception {
    EngineSettings.apply();
    LogOptions member = new LogCluster(root, 1).options("n0");
    describeSnapshot(root.resolve("n0/snapshots/snapshot_1000"));
    int call = 0;
    SimulatedDisk disk;
    do {
      disk = new SimulatedDisk(new Random(call));
      disk.failAfter(call++, true);

      // The second run starts from the files of the first.
      run(disk, new EngineStorage(member, new ListMachine()));
      run(disk, new EngineStorage(member, new ListMachine()));

      assertThat(disk.openFiles()).as("open files after call %d", call).isZero();
    } while (disk.hasFailed());
    assertThat(call).isGreaterThan(80);
    assertThat(Thread.getAllStackTraces().keySet())
        .noneMatch(thread -> thread.getName().endsWith(GROUP));
  }

  /** A log whose first entries are gone opens only beside a snapshot. */
  private static void describeSnapshot(Path directory) throws IOException {
    LocalSnapshotMetaTable table = new LocalSnapshotMetaTable(new RaftOptions());
    table.setMeta(
        SnapshotMeta.newBuilder().setLastIncludedIndex(1_000).setLastIncludedTerm(7).build());
    Path file = Files.createDirectories(directory).resolve(Snapshot.JRAFT_SNAPSHOT_META_FILE);
    assertThat(table.saveToFile(file.toString())).isTrue();
  }

  private void run(SimulatedDisk disk, EngineStorage owner) {
    EntryStorage log = new EntryStorage(root, root, () -> disk.openLog(0), owner);
    LogStorageOptions options = new LogStorageOptions();
    options.setGroupId(GROUP);
    options.setConfigurationManager(new ConfigurationManager());
    if (!log.init(options)) {
      assertThat(owner.refusal()).hasMessageContaining("simulated failure");
      return;
    }
    CompletableFuture<String> reason = new CompletableFuture<>();
    log.whenBroken(reason::complete);
    CompletableFuture<Void> waiting = CompletableFuture.runAsync(() -> log.awaitDurable(1_000));
    try {
      if (!work(log)) {
        // The second if the thread for maintenance has met the failure.
        assertThat(reason.join()).containsAnyOf("simulated failure", "has failed before");
        assertThatThrownBy(waiting::join).hasMessageContaining("could not be written");
        assertThat(append(log)).isFalse();
        assertThat(log.truncatePrefix(1)).isFalse();
        assertThat(log.truncateSuffix(1_000)).isFalse();
      }
    } finally {
      log.shutdown();
    }
    assertThatThrownBy(waiting::join).hasMessageContaining("could not be written");
    assertThat(log.getEntry(log.getLastLogIndex())).isNull();
    assertThat(append(log)).isFalse();
  }

  private static boolean work(EntryStorage log) {
    long first = log.getLastLogIndex() + 10;
    return log.reset(first)
        && append(log)
        && append(log)
        && append(log)
        && log.truncateSuffix(first + 1)
        && log.getEntry(first) != null
        && log.truncatePrefix(first + 1)
        && append(log);
  }

  private static boolean append(EntryStorage log) {
    LogEntry entry = new LogEntry(EntryType.ENTRY_TYPE_DATA);
    entry.setId(new LogId(log.getLastLogIndex() + 1, 7));
    entry.setData(ByteBuffer.allocate(3_000));
    return log.appendEntry(entry);
  }
}
