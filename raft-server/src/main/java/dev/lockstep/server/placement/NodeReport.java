package dev.lockstep.server.placement;

import com.google.common.base.Splitter;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;

/**
 * What a node says about its additional databases. It travels in the status of the first database.
 *
 * @param start an id that changes whenever the node starts
 * @param copies by the database's id
 * @param problems why the node could not make a copy, by the database's id
 * @param replaced the histories that the node's catalog or copies show to be replaced
 * @param troubles why a copy does not serve, by the database's id, or by {@link #FIRST}
 * @param waits why a move, a new copy or a repair does not go on, by the database's id, or by
 *     {@link #FIRST}; each a phrase without a full stop
 * @param roomBytes the free space beyond the disk's reserve; empty if the node does not report it
 * @param footprints the disk space of the copies, by the database's id
 */
public record NodeReport(
    String node,
    String start,
    Map<String, CopyReport> copies,
    Map<String, String> problems,
    Set<String> replaced,
    Map<String, CopyTrouble> troubles,
    Map<String, String> waits,
    OptionalLong roomBytes,
    Map<String, Footprint> footprints) {
  /** Stands for the id of the first database, which is in no catalog. */
  public static final String FIRST = "";

  private static final String COPY = "placement.copy.";
  private static final String PROBLEM = "placement.problem.";
  private static final String REPLACED = "placement.replaced";
  private static final String TROUBLE = "placement.trouble.";
  private static final String WAIT = "placement.wait.";
  private static final String FOOTPRINT = "placement.footprint.";
  private static final String ROOM = "placement.roomBytes";

  /** Creates a report without troubles and waits, whose room is unknown. */
  public NodeReport(
      String node,
      String start,
      Map<String, CopyReport> copies,
      Map<String, String> problems,
      Set<String> replaced) {
    this(
        node,
        start,
        copies,
        problems,
        replaced,
        Map.of(),
        Map.of(),
        OptionalLong.empty(),
        Map.of());
  }

  public NodeReport withCopies(Map<String, CopyReport> copies) {
    return new NodeReport(
        node, start, copies, problems, replaced, troubles, waits, roomBytes, footprints);
  }

  public NodeReport withTroubles(Map<String, CopyTrouble> troubles) {
    return new NodeReport(
        node, start, copies, problems, replaced, troubles, waits, roomBytes, footprints);
  }

  public NodeReport withWaits(Map<String, String> waits) {
    return new NodeReport(
        node, start, copies, problems, replaced, troubles, waits, roomBytes, footprints);
  }

  public NodeReport withRoom(long bytes) {
    return new NodeReport(
        node,
        start,
        copies,
        problems,
        replaced,
        troubles,
        waits,
        OptionalLong.of(bytes),
        footprints);
  }

  public NodeReport withFootprints(Map<String, Footprint> footprints) {
    return new NodeReport(
        node, start, copies, problems, replaced, troubles, waits, roomBytes, footprints);
  }

  /** Adds the report to a status, which has the node and its start already. */
  public void describe(Map<String, String> status) {
    copies.forEach((id, copy) -> status.put(COPY + id, copy.encode()));
    problems.forEach((id, problem) -> status.put(PROBLEM + id, problem));
    if (!replaced.isEmpty()) {
      status.put(REPLACED, String.join(" ", replaced));
    }
    troubles.forEach((id, trouble) -> status.put(TROUBLE + id, trouble.encode()));
    waits.forEach((id, why) -> status.put(WAIT + id, why));
    footprints.forEach((id, footprint) -> status.put(FOOTPRINT + id, footprint.encode()));
    roomBytes.ifPresent(bytes -> status.put(ROOM, String.valueOf(bytes)));
  }

  public static NodeReport ofStatus(Map<String, String> status) {
    String node = status.getOrDefault("node", "");
    Map<String, CopyReport> copies = new TreeMap<>();
    below(COPY, status).forEach((id, text) -> copies.put(id, CopyReport.decode(node, id, text)));
    Map<String, CopyTrouble> troubles = new TreeMap<>();
    below(TROUBLE, status).forEach((id, text) -> troubles.put(id, CopyTrouble.decode(text)));
    Map<String, Footprint> footprints = new TreeMap<>();
    below(FOOTPRINT, status).forEach((id, text) -> footprints.put(id, Footprint.decode(text)));
    Set<String> replaced =
        Set.copyOf(
            Splitter.on(' ').omitEmptyStrings().splitToList(status.getOrDefault(REPLACED, "")));
    return new NodeReport(
        node,
        status.getOrDefault("start", ""),
        copies,
        below(PROBLEM, status),
        replaced,
        troubles,
        below(WAIT, status),
        status.containsKey(ROOM)
            ? OptionalLong.of(Long.parseLong(status.get(ROOM)))
            : OptionalLong.empty(),
        footprints);
  }

  /** Returns the values whose keys have this prefix, by the rest of the key. */
  static Map<String, String> below(String prefix, Map<String, String> status) {
    Map<String, String> values = new TreeMap<>();
    status.forEach((key, value) -> {
      if (key.startsWith(prefix)) {
        values.put(key.substring(prefix.length()), value);
      }
    });
    return values;
  }
}
