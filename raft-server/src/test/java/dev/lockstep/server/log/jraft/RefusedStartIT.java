package dev.lockstep.server.log.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.log.jraft.snapshot.SnapshotFiles;
import dev.lockstep.server.log.jraft.storage.EngineStorage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member that cannot start releases everything, and starts once the cause is removed. */
@Timeout(600)
@Tag("slow")
final class RefusedStartIT {
  private final EngineThreads threads = new EngineThreads();

  @TempDir Path root;
  private LogCluster cluster;
  private Path directory;
  private long snapshotIndex;

  @BeforeEach
  void writeAndStop() throws IOException {
    cluster = new LogCluster(root, 1).startAll();
    // The second snapshot drops the entries before the first, so the log alone is not enough.
    for (String prefix : new String[] {"first", "second"}) {
      cluster.write(prefix, 1);
      CompletableFuture<LogFailure> snapshot = new CompletableFuture<>();
      cluster.leader().log().snapshot(snapshot::complete);
      assertThat(snapshot.join()).isNull();
    }
    cluster.stop(cluster.leader());
    directory = cluster.directory("n0");
    snapshotIndex = SnapshotFiles.lastIndexIn(directory.resolve("snapshots"));
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "entries",
        "meta/vote",
        "snapshots/snapshot_%d/__raft_snapshot_meta",
        "snapshots/snapshot_%d/state/commands"
      })
  void startWithoutAFileLeavesNoThread(String name) throws IOException {
    Path file = directory.resolve(name.formatted(snapshotIndex));
    Path aside = Files.move(file, root.resolve("aside"));

    assertThatThrownBy(() -> cluster.start("n0")).isInstanceOf(IOException.class);

    threads.awaitEnd();
    Files.move(aside, file);
    assertStartsAndWrites();
  }

  @Test
  void unreadableSnapshotCountsAsALostLog() throws IOException {
    Files.write(snapshotMeta(), new byte[] {0, 0, 0, 9, 1});

    assertThatThrownBy(() -> cluster.start("n0"))
        .hasMessageContainingAll(snapshotMeta().toString(), EngineStorage.WHAT_TO_DO);
  }

  @Test
  void manyRefusalsDoNotUseUpTheThreadPoolOfTheGroup() throws IOException {
    Path aside = Files.move(directory.resolve("entries"), root.resolve("aside"));
    for (int i = 0; i < 70; i++) {
      assertThatThrownBy(() -> cluster.start("n0")).hasMessageContaining("entries is missing");
    }

    Files.move(aside, directory.resolve("entries"));
    assertStartsAndWrites();
  }

  @Test
  void copyOfASnapshotIsNamedAsTheCause() throws IOException {
    Path copy = Files.createDirectory(directory.resolve("snapshots/snapshot_2.bak"));

    assertThatThrownBy(() -> cluster.start("n0"))
        .isInstanceOf(IOException.class)
        .hasMessageContainingAll(copy.toString(), "move it");

    Files.move(copy, root.resolve("aside"));
    assertStartsAndWrites();
  }

  @Test
  void damagedAddressInASnapshotIsRefused() throws IOException {
    String intact = Files.readString(snapshotMeta(), StandardCharsets.ISO_8859_1);
    String damaged = intact.replaceFirst("127.0.0.1:[0-9]", "127.0.0.1:q");
    Files.writeString(snapshotMeta(), damaged, StandardCharsets.ISO_8859_1);

    assertThatThrownBy(() -> cluster.start("n0")).hasMessageContainingAll("damaged", "127.0.0.1:q");

    threads.awaitEnd();
  }

  @Test
  void damagedLengthThatExceedsTheHeapIsRefused() throws IOException {
    byte[] intact = Files.readAllBytes(snapshotMeta());
    Files.write(snapshotMeta(), ByteBuffer.wrap(intact.clone()).putInt(Integer.MAX_VALUE).array());

    assertThatThrownBy(() -> cluster.start("n0")).isInstanceOf(IOException.class);

    threads.awaitEnd();
    Files.write(snapshotMeta(), intact);
    assertStartsAndWrites();
  }

  private Path snapshotMeta() {
    return directory.resolve("snapshots/snapshot_" + snapshotIndex + "/__raft_snapshot_meta");
  }

  private void assertStartsAndWrites() throws IOException {
    cluster.start("n0");
    cluster.write("new", 1);
    assertThat(cluster.leader().machine().commands()).containsExactly("first0", "second0", "new0");
  }
}
