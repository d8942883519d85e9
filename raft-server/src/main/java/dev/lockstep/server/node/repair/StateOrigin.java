package dev.lockstep.server.node.repair;

import dev.lockstep.server.disk.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;

/**
 * Records on disk whose state this node has copied, until an independent member has confirmed the
 * copy. States of one origin share one vote in a comparison. Otherwise a wrong state and its copy
 * would outvote the right one.
 *
 * @param node this node's id, which is the origin of an independent state
 */
public record StateOrigin(Path file, String node) {
  static final String STATUS_KEY = "checkpoint.origin";

  /** Returns the origin that a member's status names. Older versions name none. */
  static String of(String member, Map<String, String> status) {
    return status.getOrDefault(STATUS_KEY, member);
  }

  String read() throws IOException {
    try {
      return Files.readString(file).strip();
    } catch (NoSuchFileException e) {
      return node;
    }
  }

  /** Call before the copy is installed. */
  void copiedFrom(String origin) throws IOException {
    AtomicFile.write(file, file.resolveSibling(file.getFileName() + ".new"), origin + "\n");
  }

  /** Makes the state count on its own. If a power failure undoes this, it is confirmed again. */
  void confirm() throws IOException {
    Files.deleteIfExists(file);
  }
}
