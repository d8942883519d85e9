package dev.lockstep.server.placement;

import com.google.common.base.Splitter;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * What a node says about its further databases. It travels in the status of the first database.
 *
 * @param start an id that changes whenever the node starts
 * @param copies by the database's id
 * @param problems why the node could not make a copy, by the database's id
 * @param replaced the histories that the node's catalog or copies show to be replaced
 */
public record NodeReport(
    String node,
    String start,
    Map<String, CopyReport> copies,
    Map<String, String> problems,
    Set<String> replaced) {
  private static final String COPY = "placement.copy.";
  private static final String PROBLEM = "placement.problem.";
  private static final String REPLACED = "placement.replaced";

  /** Adds the report to a status, which has the node and its start already. */
  public void describe(Map<String, String> status) {
    copies.forEach((id, copy) -> status.put(COPY + id, copy.encode()));
    problems.forEach((id, problem) -> status.put(PROBLEM + id, problem));
    if (!replaced.isEmpty()) {
      status.put(REPLACED, String.join(" ", replaced));
    }
  }

  public static NodeReport ofStatus(Map<String, String> status) {
    String node = status.getOrDefault("node", "");
    Map<String, CopyReport> copies = new TreeMap<>();
    below(COPY, status).forEach((id, text) -> copies.put(id, CopyReport.decode(node, id, text)));
    Set<String> replaced =
        Set.copyOf(
            Splitter.on(' ').omitEmptyStrings().splitToList(status.getOrDefault(REPLACED, "")));
    return new NodeReport(
        node, status.getOrDefault("start", ""), copies, below(PROBLEM, status), replaced);
  }

  /** Returns the values whose keys have this prefix, by the rest of the key. */
  static Map<String, String> below(String prefix, Map<String, String> status) {
    Map<String, String> values = new TreeMap<>();
    status.forEach(
        (key, value) -> {
          if (key.startsWith(prefix)) {
            values.put(key.substring(prefix.length()), value);
          }
        });
    return values;
  }
}
