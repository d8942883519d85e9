package dev.lockstep.server.node.directory;

import dev.lockstep.server.node.NodeConfig;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Whose a data directory is: what stands in its {@code node.properties}.
 *
 * @param clusterId tells clusters of the same name apart
 * @param formerIds ids that the cluster had before a node went on alone
 * @param incarnation drawn with the directory: a node that has lost its data is another one
 * @param joined whether the node was added to a cluster that existed, so that it counts with nobody
 *     until the log says whom
 * @param alone whether the node is to count with itself alone, because the others are lost; until
 *     the log says so too
 */
public record Identity(
    String cluster,
    String node,
    String clusterId,
    List<String> formerIds,
    String incarnation,
    boolean joined,
    boolean alone) {

  public Identity {
    formerIds = List.copyOf(formerIds);
  }

  /** That of a node which begins now. */
  public static Identity of(NodeConfig config) {
    String given = config.origin().clusterId();
    return new Identity(
        config.cluster(),
        config.node(),
        given.isEmpty() ? derivedId(config) : given,
        List.of(),
        UUID.randomUUID().toString(),
        config.origin().joins(),
        false);
  }

  /** Alike on all nodes that found a cluster together, without a word between them. */
  private static String derivedId(NodeConfig config) {
    String members =
        config.members().stream()
            .map(member -> member.id() + "=" + member.host() + ":" + member.raftPort())
            .sorted()
            .collect(Collectors.joining(","));
    return UUID.nameUUIDFromBytes(
            (config.cluster() + " " + members).getBytes(StandardCharsets.UTF_8))
        .toString();
  }

  /** Goes on as a cluster of this node alone, which the others' data does not belong to. */
  public Identity goingOnAlone() {
    List<String> former = new ArrayList<>(formerIds);
    former.add(clusterId);
    return new Identity(
        cluster, node, UUID.randomUUID().toString(), former, incarnation, joined, true);
  }

  /** The log knows that the node is alone. */
  public Identity settled() {
    return new Identity(cluster, node, clusterId, formerIds, incarnation, joined, false);
  }

  /** The cluster for people and for drivers, which take no other one for the same. */
  public String label() {
    return cluster + " (" + clusterId + ")";
  }

  /** Whether a state with this id of its cluster is this node's; one without an id is. */
  public boolean accepts(String stateClusterId) {
    return stateClusterId.isEmpty()
        || stateClusterId.equals(clusterId)
        || formerIds.contains(stateClusterId);
  }

  /** Whether a member of a list is this very node, and not another one that had its name. */
  public boolean is(String id, String otherIncarnation) {
    return node.equals(id)
        && (incarnation.equals(otherIncarnation) || otherIncarnation.isEmpty() && !joined);
  }

  void write(Properties properties) {
    properties.setProperty("cluster", cluster);
    properties.setProperty("node", node);
    properties.setProperty("cluster.id", clusterId);
    properties.setProperty("cluster.formerIds", String.join(" ", formerIds));
    properties.setProperty("incarnation", incarnation);
    properties.setProperty("joined", String.valueOf(joined));
    properties.setProperty("alone", String.valueOf(alone));
  }

  /**
   * @throws IllegalArgumentException if something is missing; the message names it
   */
  static Identity read(Properties properties) {
    return new Identity(
        required(properties, "cluster"),
        required(properties, "node"),
        required(properties, "cluster.id"),
        idsIn(properties.getProperty("cluster.formerIds", "")),
        required(properties, "incarnation"),
        Boolean.parseBoolean(properties.getProperty("joined")),
        Boolean.parseBoolean(properties.getProperty("alone")));
  }

  private static List<String> idsIn(String text) {
    return text.isEmpty() ? List.of() : List.of(text.split(" "));
  }

  private static String required(Properties properties, String name) {
    String value = properties.getProperty(name);
    if (value == null) {
      throw new IllegalArgumentException("it does not say " + name);
    }
    return value;
  }
}
