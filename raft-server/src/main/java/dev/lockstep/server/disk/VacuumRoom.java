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

  /**
   * Returns what a node's status says. A node of 0.4.0 reports only its data disk, which is then
   * taken to hold the temporary file too.
   */
  public static long reportedIn(Map<String, String> status) {
    return status.containsKey(KEY)
        ? number(status, KEY)
        : room(number(status, "disk.freeBytes"), number(status, "disk.totalBytes")) / 2;
  }

  private static long number(Map<String, String> status, String key) {
    return Long.parseLong(status.getOrDefault(key, "0"));
  }

  private static long roomIn(File directory) {
    return room(directory.getUsableSpace(), directory.getTotalSpace());
  }

  private static long room(long freeBytes, long totalBytes) {
    return Math.max(0, freeBytes - DiskSpace.reserveOf(totalBytes));
  }
}
