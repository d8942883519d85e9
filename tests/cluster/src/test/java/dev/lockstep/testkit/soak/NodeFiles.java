package dev.lockstep.testkit.soak;

import dev.lockstep.server.disk.FileOperations;
import dev.lockstep.server.node.directory.AsideDirectory;
import dev.lockstep.server.node.directory.DatabaseDirectories;
import dev.lockstep.server.state.SetAside;
import dev.lockstep.server.state.StateDirectory;
import dev.lockstep.testkit.ProcessCluster;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.stream.Stream;

/** The data directory of one node, and ways to damage it while the node is down. */
record NodeFiles(Path data) {
  private static final int PAGE_BYTES = 4096;

  /** Leaves the empty directory of a new disk. It may be a mount point. */
  void wipe() throws IOException {
    for (Path entry : entriesOf(data)) {
      new FileOperations().deleteTree(entry);
    }
  }

  /** Replaces what the other directory has. Either may be a mount point. */
  void moveTo(NodeFiles other) throws IOException {
    Files.createDirectories(other.data);
    other.wipe();
    copyTo(other.data);
    wipe();
  }

  void copyTo(Path directory) throws IOException {
    Files.createDirectories(directory);
    try (Stream<Path> files = Files.walk(data)) {
      for (Path file : files.skip(1).toList()) {
        Files.copy(
            file, directory.resolve(data.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
  }

  void deleteFolder(String database) throws IOException {
    new FileOperations().deleteTree(folderOf(database));
  }

  /**
   * Damages the header of each segment. Damage elsewhere may pass for a torn write, or lie in
   * entries that a snapshot replaces before they are read.
   */
  void damageLog(String database) throws IOException {
    for (Path file : entriesOf(folderOf(database).resolve("log/entries"))) {
      if (file.toString().endsWith(".segment") && Files.size(file) > 0) {
        flip(file, 20);
      }
    }
  }

  /** Damages the header of each page but the first. The WAL would hide that, so it is emptied. */
  void damageState(String database) throws IOException, SQLException {
    Path file = stateFile(database);
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
        Statement statement = connection.createStatement()) {
      statement.execute("PRAGMA wal_checkpoint(TRUNCATE)");
    }
    for (long page = Files.size(file) / PAGE_BYTES - 1; page > 0; page--) {
      flip(file, page * PAGE_BYTES);
    }
  }

  /** Damages the database file in each snapshot. A start checks it. */
  void damageSnapshots(String database) throws IOException {
    for (Path snapshot : entriesOf(folderOf(database).resolve("log/snapshots"))) {
      Path file = snapshot.resolve("state").resolve(StateDirectory.FILE);
      if (snapshot.getFileName().toString().matches("snapshot_\\d+") && Files.exists(file)) {
        flip(file, Files.size(file) / 2);
      }
    }
  }

  private static void flip(Path file, long position) throws IOException {
    try (RandomAccessFile access = new RandomAccessFile(file.toFile(), "rw")) {
      access.seek(position);
      int value = access.read();
      access.seek(position);
      access.write(value ^ 0x10);
    }
  }

  /** Lists the whole copies that are set aside. */
  List<SetAside.Copy> setAside() throws IOException {
    return new AsideDirectory(data, new FileOperations()).list();
  }

  Path stateFile(String database) throws IOException {
    return stateFileIn(folderOf(database).getParent(), database);
  }

  static Path stateFileIn(Path copy, String database) throws IOException {
    List<Path> generations = StateDirectory.numberedIn(copy.resolve(database).resolve("state"));
    return generations.get(generations.size() - 1).resolve(StateDirectory.FILE);
  }

  private Path folderOf(String database) throws IOException {
    return database.equals(ProcessCluster.DATABASE)
        ? data.resolve(database)
        : DatabaseDirectories.find(data, database).orElseThrow().resolve(database);
  }

  private static List<Path> entriesOf(Path directory) throws IOException {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.toList();
    }
  }
}
