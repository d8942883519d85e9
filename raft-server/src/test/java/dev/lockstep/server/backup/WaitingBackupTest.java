package dev.lockstep.server.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.apply.FillingDisk;
import dev.lockstep.server.apply.Replica;
import dev.lockstep.server.command.OpenSession;
import dev.lockstep.server.log.CommittedEntry;
import dev.lockstep.server.state.StateOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A base backup that waits on the node's disk for a store that refuses it. */
final class WaitingBackupTest {
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  @TempDir Path directory;
  private final FillingDisk disk = new FillingDisk();
  private Path work;
  private Path stored;
  private RefusingStore store;
  private Replica replica;
  private BaseBackups bases;

  @BeforeEach
  void makeBackupThatWaits() throws Exception {
    work = Files.createDirectory(directory.resolve("work"));
    stored = Files.createDirectory(directory.resolve("stored"));
    store = new RefusingStore(stored);
    store.refuse(true);
    replica = disk.openReplica(new StateOptions(directory.resolve("state"), "c1", "shop"));
    byte[] command = new OpenSession("shop", new SessionId(1, 1), 5).encode();
    replica.apply(List.of(new CommittedEntry(1, 1, command, null)).iterator());
    bases =
        new BaseBackups(
            work,
            store,
            new BaseBackups.Origin("c1", "shop", "n1", "3", "1"),
            replica,
            new ArchiveOptions(work, null, 86_400_000, 1));
    bases.start();
    await().atMost(PATIENCE).until(() -> bases.failure().equals("refused"));
    assertThat(work).isNotEmptyDirectory();
  }

  @AfterEach
  void close() throws Exception {
    bases.close();
    replica.close();
  }

  @Test
  void isGivenUpWhenTheNodeNeedsTheRoom() {
    disk.fill();

    await().atMost(PATIENCE).until(() -> bases.failure().contains("no room"));
    assertThat(work).isEmptyDirectory();
  }

  @Test
  void isGivenUpWhenTheStateIsFoundToBeWrong() {
    replica.condemn("it differs");
    store.refuse(false);

    await().atMost(PATIENCE).until(() -> !bases.failure().equals("refused"));
    assertThat(bases.failure()).isEqualTo("the state was found to be wrong");
    assertThat(stored).isEmptyDirectory();
  }
}
