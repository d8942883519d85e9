package dev.lockstep.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.log.SnapshotRules;
import dev.lockstep.server.log.jraft.snapshot.SnapshotFiles;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeStartException;
import dev.lockstep.server.node.NodeStatus;
import dev.lockstep.server.placement.NodeReport;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Disks that are really full, and what applications see. */
@Timeout(600)
@Tag("slow")
final class FullDiskIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final int MIB = 1 << 20;

  @TempDir Path directory;
  private final Map<String, SmallDisk> disks = new TreeMap<>();
  private LocalCluster cluster;

  /**
   * The JVM keeps the libraries open that it loads from its first node's directory, so start that
   * node outside the small disks.
   */
  @BeforeAll
  static void loadLibraries(@TempDir Path directory) throws Exception {
    LocalCluster.start(directory, 1).close();
  }

  @AfterEach
  void closeAll() throws IOException {
    try {
      if (cluster != null) {
        cluster.running().forEach(this::assertNothingIsHeld);
        cluster.close();
        await().atMost(PATIENCE).until(() -> nodeThreads().isEmpty());
      }
    } finally {
      for (SmallDisk disk : disks.values()) {
        disk.close();
      }
    }
  }

  private void assertNothingIsHeld(String id) {
    await()
        .atMost(PATIENCE)
        .untilAsserted(() ->
            assertThat(cluster.status(id).values())
                .containsEntry("requests.open", "0")
                .containsEntry("writes.inFlight", "0")
                .containsEntry("writes.inFlightBytes", "0")
                .containsEntry("readers.inUse", "0")
                .containsEntry("cursors", "0")
                .containsEntry("transactions", "0"));
  }

  private static List<String> nodeThreads() {
    return Thread.getAllStackTraces().keySet().stream()
        .map(Thread::getName)
        .filter(name -> name.startsWith("lockstep-"))
        .toList();
  }

  private SmallDisk mount(String name, String path, int mebibytes) throws IOException {
    SmallDisk disk = SmallDisk.mount(directory.resolve(path), mebibytes);
    disks.put(name, disk);
    return disk;
  }

  /** Gives a directory of the database of node n1 a disk of its own. */
  private SmallDisk moveToDisk(String name, int mebibytes) throws IOException {
    cluster.stop("n1");
    Path place = directory.resolve("n1").resolve(NodeConfig.DEFAULT_DATABASE).resolve(name);
    Path former = directory.resolve(name);
    Files.move(place, former);
    SmallDisk disk = SmallDisk.mount(place, mebibytes);
    disks.put(name, disk);
    List<Path> files;
    try (Stream<Path> walk = Files.walk(former)) {
      files = walk.toList();
    }
    for (Path file : files) {
      Path target = place.resolve(former.relativize(file).toString());
      if (!target.equals(place)) {
        Files.copy(file, target);
      }
    }
    start("n1");
    cluster.awaitLeader(PATIENCE);
    return disk;
  }

  private void start(String id) throws IOException {
    try {
      cluster.start(id);
    } catch (NodeStartException e) {
      throw new IOException(e);
    }
  }

  private Connection connect(String parameters) throws SQLException {
    return DriverManager.getConnection(cluster.jdbcUrl() + parameters);
  }

  private static int count(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("SELECT count(*) FROM t")) {
      row.next();
      return row.getInt(1);
    }
  }

  private static void insert(Connection connection, int bytes) throws SQLException {
    try (PreparedStatement insert = connection.prepareStatement("INSERT INTO t(v) VALUES (?)")) {
      insert.setBytes(1, new byte[bytes]);
      assertThat(insert.executeUpdate()).isEqualTo(1);
    }
  }

  private static void createTable(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE t(id INTEGER PRIMARY KEY, v BLOB)");
    }
  }

  private static String full(NodeStatus status) {
    return status.values().get("disk.full");
  }

  @Test
  void aNodeWithLittleRoomRefusesWritesServesReadsAndRecoversByItself() throws Exception {
    SmallDisk disk = mount("n1", "n1", 200);
    cluster = LocalCluster.start(directory, 1);
    cluster.awaitLeader(PATIENCE);
    try (Connection connection = connect("")) {
      createTable(connection);
      insert(connection, 1_000);

      disk.fill(5 * MIB);
      await().atMost(PATIENCE).until(() -> !full(cluster.status("n1")).isEmpty());

      for (int i = 0; i < 3; i++) {
        assertThatThrownBy(() -> insert(connection, 1_000))
            .isInstanceOf(SQLTransientException.class)
            .hasMessageContaining("disk of node n1 is full")
            .extracting(e -> ((SQLException) e).getSQLState())
            .isEqualTo("53100");
        assertThat(count(connection)).isEqualTo(1);
      }
      connection.setAutoCommit(false);
      insert(connection, 1_000);
      assertThatThrownBy(connection::commit)
          .extracting(e -> ((SQLException) e).getSQLState())
          .isEqualTo("53100");
      connection.setAutoCommit(true);
      assertThat(connection.isValid(5)).isTrue();
      assertThat(cluster.status("n1").healthy()).isTrue();

      disk.empty();
      await().atMost(PATIENCE).until(() -> full(cluster.status("n1")).isEmpty());
      insert(connection, 1_000);
      assertThat(count(connection)).isEqualTo(2);
    }
  }

  @Test
  void aWriteForWhichNoStateHasRoomFailsAndCanBeRepeatedLater() throws Exception {
    cluster = LocalCluster.start(directory, 1);
    SmallDisk disk = moveToDisk("state", 64);
    try (Connection connection = connect("");
        Connection reader = connect("?readConsistency=local")) {
      createTable(connection);
      insert(connection, 1_000);
      // Leave more room than the node's reserve, but less than the next write needs.
      disk.fill(4 * MIB);
      assertThatThrownBy(() -> insert(connection, 8 * MIB))
          .hasMessageContaining("the write was not applied")
          .extracting(e -> ((SQLException) e).getSQLState())
          .isEqualTo("58000");
      assertThat(cluster.status("n1").healthy()).isTrue();
      assertThat(count(reader)).isEqualTo(1);

      disk.empty();
      await().atMost(PATIENCE).until(() -> full(cluster.status("n1")).isEmpty());
      insert(connection, 8 * MIB);
      assertThat(count(connection)).isEqualTo(2);
      insert(connection, 1_000);
      assertThat(count(connection)).isEqualTo(3);
    }
  }

  @Test
  void aStateIsNotTakenFromAnotherNodeBeforeThereIsRoomForIt() throws Exception {
    SmallDisk disk = mount("n3", "n3", 200);
    cluster = LocalCluster.start(directory, 3);
    cluster.awaitLeader(PATIENCE);
    try (Connection connection = connect("")) {
      createTable(connection);
      for (int i = 0; i < 12; i++) {
        insert(connection, MIB);
      }
    }
    await()
        .atMost(PATIENCE)
        .until(() ->
            cluster.running().stream().map(id -> cluster.status(id).digest()).distinct().count()
                == 1);
    // Leave more room than the node's reserve, but less than a copy of the state needs.
    disk.fill(20 * MIB);
    Path former = cluster.stateFile("n3");
    long bytes = Files.size(former);
    long free = disk.freeBytes();

    cluster.rebuild("n3", "the test says so");

    await()
        .atMost(PATIENCE)
        .until(() -> cluster.status("n3").values().get("rebuild").contains("(53100)"));
    assertThat(former).hasSize(bytes);
    assertThat(disk.freeBytes()).isCloseTo(free, within((long) MIB));
    assertThat(cluster.status("n3").fault()).contains("the test says so");

    disk.empty();
    await()
        .atMost(PATIENCE)
        .until(() -> cluster.status("n3").values().get("rebuild.count").equals("1"));
    assertThat(cluster.status("n3").fault()).isEmpty();
    try (Connection connection = connect("")) {
      assertThat(count(connection)).isEqualTo(12);
    }
  }

  @Test
  void anEngineThatFoundNoRoomForItsLogIsOpenedAgain() throws Exception {
    cluster = LocalCluster.start(directory, 1);
    SmallDisk disk = moveToDisk("log", 100);
    try (Connection connection = connect("")) {
      createTable(connection);
      insert(connection, 1_000);
      // Leave more room than the node's reserve, but less than one write needs beside the log's
      // open segment.
      disk.fill(6 * MIB);
      CompletableFuture<Boolean> write = CompletableFuture.supplyAsync(() -> tryInsert(12 * MIB));
      await().atMost(PATIENCE).until(() -> cluster.leader().isEmpty() || write.isDone());
      assertThat(cluster.leader()).as("the engine had no room").isEmpty();
      assertThat(cluster.status("n1").healthy()).isTrue();

      disk.empty();
      await().atMost(PATIENCE).until(() -> full(cluster.status("n1")).isEmpty());
      cluster.awaitLeader(PATIENCE);
      int rows = write.get() ? 2 : 1;
      insert(connection, 1_000);
      assertThat(count(connection)).isEqualTo(rows + 1);
    }
  }

  /** Returns true if the insert was applied, and false if it was refused for lack of room. */
  private boolean tryInsert(int bytes) {
    try (Connection connection = connect("?failoverTimeout=60s")) {
      insert(connection, bytes);
      return true;
    } catch (SQLException e) {
      if (e.getSQLState().equals("53100")) {
        return false;
      }
      throw new IllegalStateException(e);
    }
  }

  @Test
  void theOthersGoOnWithoutAFullLeaderAndAFullFollowerAndTheyCatchUp() throws Exception {
    for (String id : List.of("n1", "n2", "n3")) {
      mount(id, id, 200);
    }
    cluster = LocalCluster.start(directory, 3);
    String first = cluster.awaitLeader(PATIENCE);
    try (Connection connection = connect("")) {
      createTable(connection);
      disks.get(first).fill(2 * MIB);
      await().atMost(PATIENCE).until(() -> !full(cluster.status(first)).isEmpty());
      // The insert succeeds, because the leadership moves to a member with room.
      insert(connection, 100_000);
      String second = cluster.awaitLeader(PATIENCE);
      assertThat(second).isNotEqualTo(first);
      insert(connection, 100_000);
      // The full node gets no entries that it has no room for, and stays a follower.
      assertThat(full(cluster.status(first))).isNotEmpty();
      assertThat(cluster.status(first).healthy()).isTrue();
      assertThat(cluster.status(first).appliedIndex())
          .isLessThan(cluster.status(second).appliedIndex());

      disks.get(first).empty();
      // The leader goes on comparing the replicas, which is an entry of the log, too.
      await()
          .atMost(PATIENCE)
          .until(() -> cluster.status(first).digest().equals(cluster.status(second).digest()));
      assertThat(count(connection)).isEqualTo(2);
    }
  }

  @Test
  void withoutAMajorityWithRoomTheLeaderStaysServesReadsAndRefusesWrites() throws Exception {
    for (String id : List.of("n1", "n2", "n3")) {
      mount(id, id, 200);
    }
    // A busy machine must not unseat the leader.
    cluster = LocalCluster.start(directory, 3, config -> config.withElectionTimeoutMillis(5_000));
    String leader = cluster.awaitLeader(PATIENCE);
    try (Connection connection = connect("")) {
      createTable(connection);
      insert(connection, 1_000);
      // The leader comes last, because it would hand over while the others have room.
      for (String id : disks.keySet()) {
        if (!id.equals(leader)) {
          fillIntoReserve(id);
        }
      }
      fillIntoReserve(leader);
      // Only now, because an entry that is under way as the last byte goes would stop its log.
      for (SmallDisk disk : disks.values()) {
        disk.fill(0);
      }

      assertDiskFull(() -> insert(connection, 1_000), "disk of node " + leader + " is full");
      try (Connection fresh = connect("")) {
        assertThat(count(fresh)).isEqualTo(1);
        assertDiskFull(() -> insert(fresh, 1_000), "is full");
      }
      assertThat(cluster.leader()).contains(leader);

      // Writes wait in the log until the leader learns that the followers cannot store them.
      disks.get(leader).empty();
      await().atMost(PATIENCE).until(() -> full(cluster.status(leader)).isEmpty());
      List<CompletableFuture<Boolean>> writes = new ArrayList<>();
      await()
          .atMost(PATIENCE)
          .pollInterval(Duration.ofSeconds(2))
          .until(() -> {
            writes.add(
                CompletableFuture.supplyAsync(
                    () -> tryInsert(1_000), task -> new Thread(task).start()));
            return writes.stream().anyMatch(CompletableFuture::isDone);
          });
      assertDiskFull(() -> insert(connection, 1_000), "no majority can store the write");
      assertThat(count(connection)).isEqualTo(1);

      for (SmallDisk disk : disks.values()) {
        disk.empty();
      }
      int rows = 1 + (int) writes.stream().filter(CompletableFuture::join).count();
      await().atMost(PATIENCE).ignoreExceptions().untilAsserted(() -> insert(connection, 1_000));
      assertThat(count(connection)).isEqualTo(rows + 1);
    }
  }

  @Test
  void disksWithoutAFreeByteElectALeaderThatServesReads() throws Exception {
    for (String id : List.of("n1", "n2", "n3")) {
      mount(id, id, 200);
    }
    cluster = LocalCluster.start(directory, 3);
    try (Connection connection = connect("")) {
      createTable(connection);
      // The first disk to fill lacks the last write, which the next leader must send it.
      fillIntoReserve(cluster.awaitLeader(PATIENCE).equals("n1") ? "n2" : "n1");
      insert(connection, 1_000);
    }
    long written = appliedIndex(cluster.awaitLeader(PATIENCE));
    await()
        .atMost(PATIENCE)
        .until(() -> disks.keySet().stream().filter(id -> appliedIndex(id) >= written).count() > 1);
    for (String id : disks.keySet()) {
      fillIntoReserve(id);
    }
    for (SmallDisk disk : disks.values()) {
      disk.fill(0);
    }

    cluster.kill(cluster.awaitLeader(PATIENCE));

    cluster.awaitLeader(PATIENCE);
    try (Connection connection = connect("")) {
      assertThat(count(connection)).isEqualTo(1);
    }
    for (SmallDisk disk : disks.values()) {
      disk.empty();
    }
  }

  @Test
  void processStartsOnADiskWithoutRoomForSqlitesLibrary() throws Exception {
    SmallDisk disk = mount("n1", "n1", 200);
    try (ProcessCluster process = ProcessCluster.start(directory, 1)) {
      process.awaitLeader(PATIENCE);
      try (Connection connection = DriverManager.getConnection(process.jdbcUrl())) {
        createTable(connection);
        insert(connection, 1_000);
      }
      process.stop("n1");
      disk.fill(MIB / 2);

      process.start("n1");

      await()
          .atMost(PATIENCE)
          .until(() -> !process.process("n1").isAlive() || process.leader().isPresent());
      try (Connection connection = DriverManager.getConnection(process.jdbcUrl())) {
        assertThat(count(connection)).isEqualTo(1);
      }
    }
  }

  private long appliedIndex(String id) {
    return Long.parseLong(cluster.status(id).values().get("applied.index"));
  }

  private void fillIntoReserve(String id) throws IOException {
    disks.get(id).fill(5 * MIB);
    await().atMost(PATIENCE).until(() -> !full(cluster.status(id)).isEmpty());
  }

  @Test
  void moveThatDoesNotFitIsRefusedOrWaitsAndCanBeGivenUp() throws Exception {
    SmallDisk disk = mount("n2", "n2", 200);
    cluster = LocalCluster.start(directory, 3);
    String big = cluster.createDatabase("big", "n1");
    try (Connection first = connect("");
        Connection connection = DriverManager.getConnection(big)) {
      createTable(connection);
      for (int i = 0; i < 12; i++) {
        insert(connection, MIB);
      }
      disk.fill(30 * MIB);
      assertDiskFull(
          () -> execute(first, "ALTER DATABASE big SET NODES (n1, n2)"),
          "node n2 has no room for a copy: it needs");

      // Without a leader of the database, the move is accepted but cannot begin.
      disk.empty();
      cluster.stop("n1");
      execute(first, "ALTER DATABASE big SET NODES (n1, n2)");
      disk.fill(30 * MIB);
      start("n1");
      await()
          .atMost(PATIENCE)
          .until(() -> waits("n2").contains("node n2 has no room for a copy: it needs"));
      assertThat(full(cluster.status("n2"))).isEmpty();

      execute(first, "ALTER DATABASE big SET NODES (n1)");
      awaitPlacement(first, "ready n1");
      await().atMost(PATIENCE).until(() -> waits("n2").isEmpty());

      disk.empty();
      execute(first, "ALTER DATABASE big SET NODES (n2)");
      awaitPlacement(first, "ready n2");
      assertThat(count(connection)).isEqualTo(12);
    }
  }

  @Test
  void snapshotIsNotDownloadedBeforeThereIsRoomForItAndTheState() throws Exception {
    SmallDisk disk = mount("n1", "n1", 200);
    startWithFrequentSnapshots();
    leaveBehindUntilItNeedsASnapshot();
    // Enough for the snapshot, but not for the state as well.
    disk.fill(20 * MIB);
    start("n1");

    await().atMost(PATIENCE).until(() -> value("snapshot.receiveFailure").contains("(53100)"));
    assertThat(full(cluster.status("n1"))).isEmpty();
    assertThatItCatchesUpWithRoom(disk);
  }

  @Test
  void snapshotIsNotInstalledBeforeTheDiskOfTheStateHasRoom() throws Exception {
    startWithFrequentSnapshots();
    SmallDisk disk = moveToDisk("state", 64);
    leaveBehindUntilItNeedsASnapshot();
    disk.fill(6 * MIB);
    // The node deletes unknown files among its states, but an open one keeps its room.
    try (InputStream ballast = disk.openBallast()) {
      assertThat(ballast.read()).isZero();
      start("n1");
      await()
          .atMost(PATIENCE)
          .until(() -> value("disk.full").contains("the state from a snapshot"));
    }

    assertThatItCatchesUpWithRoom(disk);
  }

  private void startWithFrequentSnapshots() throws Exception {
    SnapshotRules rules = new SnapshotRules(10, 0, SnapshotRules.DEFAULT_BYTES_PER_SECOND);
    cluster = LocalCluster.start(directory, 3, config -> config.withSnapshots(rules));
    try (Connection connection = connect("")) {
      createTable(connection);
    }
  }

  /** Stops n1, and writes 8 MiB. The log is kept back to the snapshot before the last. */
  private void leaveBehindUntilItNeedsASnapshot() throws SQLException {
    cluster.stop("n1");
    try (Connection connection = connect("")) {
      insert(connection, 8 * MIB);
      for (int round = 0; round < 3; round++) {
        long applied = cluster.status(cluster.awaitLeader(PATIENCE)).appliedIndex();
        await()
            .atMost(PATIENCE)
            .pollInterval(Duration.ofMillis(10))
            .until(() -> {
              insert(connection, 1);
              return lastSnapshot("n2") > applied && lastSnapshot("n3") > applied;
            });
      }
    }
  }

  private long lastSnapshot(String id) throws IOException {
    return SnapshotFiles.lastIndexIn(cluster.databaseDirectory(id).resolve("log/snapshots"));
  }

  private void assertThatItCatchesUpWithRoom(SmallDisk disk) throws IOException {
    long committed = cluster.status(cluster.awaitLeader(PATIENCE)).appliedIndex();
    disk.empty();
    await()
        .atMost(PATIENCE)
        .until(
            () -> cluster.status("n1").appliedIndex() >= committed && value("disk.full").isEmpty());
    assertThat(cluster.status("n1").healthy()).isTrue();
  }

  private String value(String key) {
    return cluster.status("n1").values().getOrDefault(key, "");
  }

  @Test
  void restoreInPlaceIsRefusedIfAFollowerHasNoRoom(@TempDir Path elsewhere) throws Exception {
    for (String id : List.of("n1", "n2", "n3")) {
      mount(id, id, 200);
    }
    cluster = LocalCluster.start(directory, 3);
    try (Connection connection = connect("")) {
      createTable(connection);
      insert(connection, 2 * MIB);
      String leader = cluster.awaitLeader(PATIENCE);
      String follower = leader.equals("n1") ? "n2" : "n1";
      String node = cluster.jdbcUrl(leader).replaceFirst("jdbc:lockstep://([^/]+).*", "$1");
      String file = elsewhere.resolve("backup.db").toString();
      assertThat(Program.CURRENT.run(elsewhere, List.of("backup", node, file)).exitCode()).isZero();
      insert(connection, 1_000);
      disks.get(follower).fill(15 * MIB);

      String into = node + "/" + NodeConfig.DEFAULT_DATABASE;
      List<String> restore = List.of("restore", file, "--into", into, "--set-back");
      assertThat(Program.CURRENT.run(elsewhere, restore).output())
          .contains("node " + follower + " has no room for the restore");
      assertThat(count(connection)).isEqualTo(2);
    }
  }

  private String waits(String id) {
    return String.join("; ", NodeReport.ofStatus(cluster.status(id).values()).waits().values());
  }

  private static void awaitPlacement(Connection first, String placement) {
    String query =
        "SELECT 1 FROM lockstep.all_databases WHERE NOT is_first AND state || ' ' || nodes = ?";
    await()
        .atMost(PATIENCE)
        .until(() -> {
          try (PreparedStatement statement = first.prepareStatement(query)) {
            statement.setString(1, placement);
            return statement.executeQuery().next();
          }
        });
  }

  private static void execute(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private static void assertDiskFull(ThrowingCallable call, String message) {
    assertThatThrownBy(call)
        .hasMessageContaining(message)
        .extracting(e -> ((SQLException) e).getSQLState())
        .isEqualTo("53100");
  }
}
