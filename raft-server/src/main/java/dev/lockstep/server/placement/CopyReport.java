package dev.lockstep.server.placement;

import com.google.common.base.Joiner;
import com.google.common.base.Splitter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a node says about its copy of a database.
 *
 * @param incarnation the random id of this copy
 * @param clients the connections of clients, not of nodes
 * @param receivedPercent how much of the database has arrived at a new copy
 */
public record CopyReport(
    String node,
    String id,
    String name,
    String incarnation,
    Set<Flag> flags,
    Group group,
    long appliedIndex,
    long sizeBytes,
    int clients,
    int receivedPercent) {
  /** A fact about a copy. */
  public enum Flag {
    /** Clients may use it, whatever the node knows of the catalog. */
    ADMITTED,
    /** It has never seen itself in a committed member list. */
    JOINING,

    /** It is open, has no fault, and knows a leader. */
    HEALTHY,
    LEADS,
    /** It leads, and the committed Raft configuration matches the member list. */
    SETTLED,
    /** It leads, and does long work that a handover would waste. */
    BUSY
  }

  /**
   * A copy's view of its Raft group.
   *
   * @param clusterId the database's id, until {@code lockstep recover} gives the group another
   * @param version of the member list; 0 until the first is committed
   * @param members the incarnations by node
   * @param voters known to the leader only
   */
  public record Group(
      String clusterId, long term, long version, Map<String, String> members, Set<String> voters) {}

  /** Returns the id of the copy's history. */
  public String history() {
    return group.clusterId();
  }

  /** Whether the copy is open or has had members. A recovery that cannot start replaces nothing. */
  public boolean hasStarted() {
    return group.term() > 0 || group.version() > 0;
  }

  public boolean is(Flag flag) {
    return flags.contains(flag);
  }

  /** Returns the report as a status value. Readers skip fields and flags that they do not know. */
  String encode() {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("name", name);
    fields.put("incarnation", incarnation);
    fields.put("flags", Joiner.on(',').join(flags));
    fields.put("cluster", group.clusterId());
    fields.put("term", group.term());
    fields.put("version", group.version());
    fields.put("members", Joiner.on(',').withKeyValueSeparator(':').join(group.members()));
    fields.put("voters", String.join(",", group.voters()));
    fields.put("applied", appliedIndex);
    fields.put("bytes", sizeBytes);
    fields.put("clients", clients);
    fields.put("percent", receivedPercent);
    return Joiner.on(' ').withKeyValueSeparator('=').join(fields);
  }

  static CopyReport decode(String node, String id, String text) {
    Map<String, String> fields = Splitter.on(' ').withKeyValueSeparator('=').split(text);
    Splitter list = Splitter.on(',').omitEmptyStrings();
    List<String> flags = list.splitToList(fields.get("flags"));
    return new CopyReport(
        node,
        id,
        fields.get("name"),
        fields.get("incarnation"),
        Stream.of(Flag.values())
            .filter(flag -> flags.contains(flag.name()))
            .collect(Collectors.toSet()),
        new Group(
            fields.get("cluster"),
            Long.parseLong(fields.get("term")),
            Long.parseLong(fields.get("version")),
            list.withKeyValueSeparator(':').split(fields.get("members")),
            Set.copyOf(list.splitToList(fields.get("voters")))),
        Long.parseLong(fields.get("applied")),
        Long.parseLong(fields.get("bytes")),
        Integer.parseInt(fields.get("clients")),
        Integer.parseInt(fields.get("percent")));
  }
}
