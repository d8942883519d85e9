package dev.lockstep.server.node.admin;

import dev.lockstep.protocol.StateRequest.ReadContent;
import dev.lockstep.protocol.StateResponse.Content;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Compares the database snapshots that several nodes hold for the same log index. Compares digests
 * chunk by chunk, and bisects a differing chunk to find the first differing row.
 */
public final class ContentVerification {
  private static final byte[] BEGINNING = new byte[0];

  private final Map<String, AdminClient> nodes;
  private final long index;

  /**
   * Prepares a comparison.
   *
   * @param nodes a connection to each node to compare, by node id
   * @param index the log index at which the nodes have pinned their content
   */
  public ContentVerification(Map<String, AdminClient> nodes, long index) {
    this.nodes = new LinkedHashMap<>(nodes);
    this.index = index;
  }

  /**
   * The result of the comparison.
   *
   * @param text a human-readable description
   */
  public record Outcome(boolean same, String text) {}

  /**
   * Compares the schema and all rows of the nodes' databases, and stops at the first difference.
   *
   * @throws IOException if a node does not answer, or holds no snapshot of its database at the log
   *     index being compared
   */
  public Outcome run() throws IOException {
    byte[] place = BEGINNING;
    long rows = 0;
    while (true) {
      Map<String, Content> parts = read(place, 0, false);
      if (!alike(parts)) {
        return new Outcome(false, firstDifference(place, parts));
      }
      Content part = parts.values().iterator().next();
      rows += part.rows();
      place = part.next();
      if (place.length == 0) {
        return new Outcome(
            true,
            "the content is the same at index "
                + index
                + " on "
                + String.join(", ", nodes.keySet())
                + ": "
                + rows
                + " rows, including the schema and Lockstep's own tables");
      }
    }
  }

  private String firstDifference(byte[] from, Map<String, Content> parts) throws IOException {
    byte[] place = from;
    int rows = parts.values().stream().mapToInt(Content::rows).max().orElse(0);
    while (rows > 1) {
      int half = rows / 2;
      Map<String, Content> first = read(place, half, false);
      if (alike(first)) {
        place = first.values().iterator().next().next();
        rows -= half;
      } else {
        rows = half;
      }
    }
    StringBuilder text = new StringBuilder("the content differs at index " + index + ":");
    read(place, 1, true)
        .forEach((node, row) ->
            text.append(System.lineSeparator())
                .append("  ")
                .append(node)
                .append(": table ")
                .append(row.table())
                .append(row.rows() == 0 ? " has no more rows" : ", row " + row.text()));
    return text.toString();
  }

  private Map<String, Content> read(byte[] place, int rowsMax, boolean text) throws IOException {
    Map<String, Content> parts = new LinkedHashMap<>();
    for (Map.Entry<String, AdminClient> node : nodes.entrySet()) {
      parts.put(
          node.getKey(),
          node.getValue().ask(Content.class, new ReadContent(index, place, rowsMax, text)));
    }
    return parts;
  }

  private static boolean alike(Map<String, Content> parts) {
    return parts.values().stream().distinct().count() == 1;
  }
}
