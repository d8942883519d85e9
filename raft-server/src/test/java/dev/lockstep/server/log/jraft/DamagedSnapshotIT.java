package dev.lockstep.server.log.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.lockstep.server.log.LogMembers.Address;
import dev.lockstep.server.log.SnapshotDeclinedException;
import dev.lockstep.server.log.jraft.LogCluster.Running;
import dev.lockstep.server.log.jraft.snapshot.SnapshotFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A member with a good state replaces its damaged snapshot, even if nobody writes. */
@Timeout(600)
@Tag("slow")
final class DamagedSnapshotIT {
  @TempDir Path root;
  private LogCluster cluster;
  private Running leader;

  /** Keeps its state across restarts, and notices damage in a snapshot. */
  private static final class CheckingMachine extends ListMachine {
    volatile boolean declines;

    @Override
    public synchronized SnapshotWriter beginSnapshot() {
      if (declines) {
        throw new SnapshotDeclinedException("not now");
      }
      return super.beginSnapshot();
    }

    @Override
    public void checkSnapshot(Path directory) throws IOException {
      Path file = directory.resolve("commands");
      if (Files.readString(file).contains("garbage")) {
        throw new IOException(file + " has garbage");
      }
    }

    @Override
    public synchronized void loadSnapshot(Path directory, long index, long term) {
      if (appliedIndex() < index) {
        super.loadSnapshot(directory, index, term);
      }
    }
  }

  /** Leaves n2 so far behind that it needs a snapshot. */
  @BeforeEach
  void takeSnapshots() throws Exception {
    cluster = new LogCluster(root, 3);
    cluster.abstaining.add("n2");
    cluster.start("n0", new CheckingMachine());
    cluster.start("n1", new CheckingMachine());
    leader = cluster.leader();
    for (String prefix : List.of("early", "late")) {
      cluster.write(prefix, 3);
      takeSnapshot(leader);
    }
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void leaderRefusesToSendItsDamagedSnapshotUntilItHasANewOne() throws Exception {
    CheckingMachine machine = (CheckingMachine) leader.machine();
    machine.declines = true;
    damage(leader);

    Running receiver = cluster.start("n2", new CheckingMachine());

    await()
        .atMost(LogCluster.PATIENCE)
        .until(() -> status(receiver, "snapshot.receiveFailure").contains("the sender refuses"));
    assertThat(status(leader, "snapshot.damage")).contains(fileOf(leader) + " has garbage");
    assertThat(status(receiver, "snapshot.receiveFailure")).contains("is damaged");

    machine.declines = false;

    cluster.awaitSameState();
    assertThat(status(leader, "snapshot.damage")).isEmpty();
    assertThat(status(receiver, "snapshot.receiveFailure")).isEmpty();
  }

  @Test
  void leaderWhoseSnapshotWasDeletedTakesANewOneAndStays() throws Exception {
    cluster.write("after", 1);
    MoreFiles.deleteRecursively(
        fileOf(leader).getParent().getParent(), RecursiveDeleteOption.ALLOW_INSECURE);

    cluster.start("n2", new CheckingMachine());

    cluster.awaitSameState();
    assertThat(leader.machine().stopReason()).isNull();
  }

  @Test
  void memberStartsWithoutTheFilesOfASnapshotThatItDoesNotNeed() throws Exception {
    // A change of the members is the last entry, so the snapshot seems newer than the state.
    CompletableFuture<Object> changed = new CompletableFuture<>();
    Address away = new Address("127.0.0.1", cluster.member("n2").port());
    leader
        .log()
        .changeMembers(
            leader.log().members().orElseThrow().without(Set.of(away)), changed::complete);
    assertThat(changed.get()).isNull();
    takeSnapshot(leader);
    cluster.running().forEach(cluster::kill);
    Files.delete(fileOf(leader));

    cluster.start(leader.id(), leader.machine());

    await().atMost(LogCluster.PATIENCE).until(() -> Files.exists(fileOf(leader)));
    assertThat(Files.readAllLines(fileOf(leader))).endsWith("late2");
  }

  @Test
  void memberThatNeedsItsMissingSnapshotDoesNotStart() throws Exception {
    cluster.kill(leader);
    Files.delete(fileOf(leader));

    assertThatThrownBy(() -> cluster.start(leader.id(), new CheckingMachine()))
        .hasMessageContaining("is damaged")
        .hasMessageContaining("A node has lost its log");
  }

  private static void takeSnapshot(Running member) throws Exception {
    CompletableFuture<Object> taken = new CompletableFuture<>();
    member.log().snapshot(taken::complete);
    assertThat(taken.get()).isNull();
  }

  private void damage(Running member) throws IOException {
    Files.writeString(fileOf(member), "garbage", StandardOpenOption.APPEND);
  }

  private Path fileOf(Running member) throws IOException {
    Path snapshots = cluster.directory(member.id()).resolve("snapshots");
    return snapshots.resolve(
        "snapshot_" + SnapshotFiles.lastIndexIn(snapshots) + "/state/commands");
  }

  private static String status(Running member, String key) {
    Map<String, String> values = new HashMap<>();
    member.log().describe(values);
    return values.getOrDefault(key, "");
  }
}
