package dev.lockstep.server.client;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** Builds the status and diagnostic reports that a node sends to clients. Thread-safe. */
final class NodeReports {
  private static final Set<String> PUBLIC_STATUS =
      Set.of(
          "cluster",
          "node",
          "database",
          "database.first",
          "database.names",
          "format.agreed",
          "role",
          "leader",
          "term",
          "version.lockstep",
          "setting.sqlMode");

  /**
   * The chunk size for diagnostic files. A chunk fits the protocol's value size limit even if all
   * its characters are multibyte.
   */
  private static final int PART_CHARS = 16_000;

  private static final int PARTS_MAX = 150;

  private final OwnStatus status;

  NodeReports(OwnStatus status) {
    this.status = status;
  }

  /**
   * Returns this node's status values.
   *
   * @param all false to return only the values that every user may see
   */
  Map<String, String> status(boolean all) {
    Map<String, String> values = status.values();
    if (all) {
      return values;
    }
    Map<String, String> some = new LinkedHashMap<>(values);
    some.keySet().retainAll(PUBLIC_STATUS);
    return some;
  }

  Map<String, String> history(long afterMillis) {
    return status.history(afterMillis).encode();
  }

  /** Returns the diagnostic files, split into chunks named {@code file#n}. */
  Map<String, String> diagnosis() {
    Map<String, String> parts = new LinkedHashMap<>();
    status
        .diagnosis()
        .forEach((name, text) -> {
          int count = Math.min(PARTS_MAX, text.length() / PART_CHARS + 1);
          for (int i = 0; i < count; i++) {
            int end = Math.min(text.length(), (i + 1) * PART_CHARS);
            parts.put(name + "#" + (i + 1), text.substring(i * PART_CHARS, end));
          }
        });
    return parts;
  }
}
