package dev.lockstep.server.node.directory;

import dev.lockstep.server.node.NodeStartException;
import dev.lockstep.server.node.NodeStartException.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Objects;

/**
 * Tells volumes apart by their devices. The system's table of mounts would not do: in the sandbox
 * of systemd, the data directory is always a mount point.
 */
public final class Volumes {
  private Volumes() {}

  /**
   * Checks that a volume is mounted at a directory.
   *
   * @throws NodeStartException if the directory is missing, or on the same device as its parent
   */
  public static void requireMounted(Path mountPoint) throws NodeStartException {
    if (!isMounted(mountPoint)) {
      throw new NodeStartException(
          Reason.FAILED,
          ("nothing is mounted at %s, where the node's data belongs. Mount its volume, or an empty"
                  + " one if it is lost. If the data has moved, change the setting data-mount")
              .formatted(mountPoint));
    }
  }

  private static boolean isMounted(Path mountPoint) {
    try {
      Path real = mountPoint.toRealPath();
      return real.getParent() == null
          || !Objects.equals(deviceOf(real), deviceOf(real.getParent()));
    } catch (IOException e) {
      return false;
    }
  }

  /** Names the device on which a path lies or would be made; null if that is unknown. */
  static Object deviceOf(Path path) {
    for (Path part = path.toAbsolutePath(); part != null; part = part.getParent()) {
      try {
        return Files.getAttribute(part, "unix:dev");
      } catch (NoSuchFileException e) {
        // The parent decides where a missing directory would be made.
      } catch (IOException | UnsupportedOperationException e) {
        return null;
      }
    }
    return null;
  }
}
