package dev.lockstep.server.disk;

import java.io.File;
import java.nio.file.Path;
import java.util.Map;

/**
 * How large a database a node has room to compact. VACUUM writes the content twice: first to a
 * temporary file, and from there to the WAL.
 */
public final class VacuumRoom {
  /** The status key of the size of the largest content that fits. */
  public static final String KEY = "disk.vacuumBytesMax";

  private VacuumRoom() {}

  /** Returns the size of the largest content that fits, for a database in this directory. */
  public static long measure(Path stateDirectory) {
    File state = stateDirectory.toFile();
    File temporary = TemporaryFiles.place().map(place -> place.directory().toFile()).orElse(state);
    long room = Math.min(roomIn(state), roomIn(temporary));
    // Directories of one size are taken to be on one disk. Different mounts can share their space.
    return state.getTotalSpace() == temporary.getTotalSpace() ? room / 2 : room;
  }

  /** Returns what a node's status says. */
  public static long reportedIn(Map<String, String> status) {
    return Long.parseLong(status.getOrDefault(KEY, "0"));
  }

  private static long roomIn(File directory) {
    long reserve = DiskSpace.reserveOf(directory.getTotalSpace());
    return Math.max(0, directory.getUsableSpace() - reserve);
  }
}
