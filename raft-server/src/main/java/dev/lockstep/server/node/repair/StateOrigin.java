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

  /** Marks the independent state of a member that has joined, until it is completely compared. */
  static final String JOINED = "(joined)";

  private static final String UPGRADE = "SQLite ";

  /** Returns the origin that a member's status names. Older versions name none. */
  static String of(String member, Map<String, String> status) {
    return of(member, status.getOrDefault(STATUS_KEY, member));
  }

  /** Returns the origin that a member's stored value stands for. */
  static String of(String member, String stored) {
    return stored.equals(JOINED) ? member : stored;
  }

  String read() throws IOException {
    try {
      return Files.readString(file).strip();
    } catch (NoSuchFileException e) {
      return node;
    }
  }

  /**
   * Takes note of this node's SQLite, before anything is applied. After a change, the node may
   * apply entries that were answered under the former version. So all such nodes share one vote,
   * and cannot overrule the member that answered.
   */
  public void runsWith(String sqlite) throws IOException {
    Path stored = file.resolveSibling("sqlite-version");
    String former = Files.exists(stored) ? Files.readString(stored).strip() : null;
    if (sqlite.equals(former)) {
      return;
    }
    if (former != null && (of(node, read()).equals(node) || isUpgrade(read()))) {
      copiedFrom(UPGRADE + sqlite);
    }
    AtomicFile.write(stored, stored.resolveSibling("sqlite-version.new"), sqlite + "\n");
  }

  static boolean isUpgrade(String origin) {
    return origin.startsWith(UPGRADE);
  }

  /** Explains why a member does not count on its own. */
  static String describe(String member, String origin) {
    return isUpgrade(origin)
        ? member + " has not been compared since its change to " + origin
        : member + " has an unconfirmed copy of the state of " + origin;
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
