package dev.lockstep.testkit.soak;

import dev.lockstep.server.disk.FileOperations;
import dev.lockstep.server.node.directory.AsideDirectory;
import dev.lockstep.server.node.directory.DatabaseDirectories;
import dev.lockstep.server.state.SetAside;
import dev.lockstep.server.state.StateDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;

/** The data directory of one node. */
record NodeFiles(Path data) {
  /** Leaves the empty directory of a new disk. */
  void wipe() throws IOException {
    new FileOperations().deleteTree(data);
    Files.createDirectory(data);
  }

  List<SetAside.Copy> setAside() throws IOException {
    return new AsideDirectory(data, new FileOperations()).list();
  }

  /** Returns the SQLite file of a further database. */
  Path stateFile(String database) throws IOException {
    return stateFileIn(DatabaseDirectories.find(data, database).orElseThrow(), database);
  }

  static Path stateFileIn(Path copy, String database) throws IOException {
    return StateDirectory.numberedIn(copy.resolve(database).resolve("state")).stream()
        .max(Comparator.comparingLong(path -> Long.parseLong(path.getFileName().toString())))
        .orElseThrow()
        .resolve(StateDirectory.FILE);
  }
}
