package dev.lockstep.server.node.directory;

import dev.lockstep.protocol.History;
import dev.lockstep.protocol.History.Ancestor;
import dev.lockstep.server.node.NodeConfig;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Identifies the node and cluster to which a data directory belongs. Stored in {@code
 * node.properties}.
 *
 * @param history the history of the data, as far as this node knows it
 * @param incarnation a random id of the directory, which changes if the node loses its data
 * @param joined whether the node joined an existing cluster, and so starts with an empty Raft
 *     configuration
 * @param alone whether a recovery from the loss of a majority is in progress; the node then makes
 *     itself the only voter, until the log records that membership
 * @param newcomer whether the node has joined, and has yet to apply the entry that added it
 */
public record Identity(
    String cluster,
    String node,
    History history,
    String incarnation,
    boolean joined,
    boolean alone,
    boolean newcomer) {

  /** Creates the identity of a new node. */
  public static Identity of(NodeConfig config) {
    String given = config.origin().clusterId();
    String clusterId = given.isEmpty() ? derivedId(config) : given;
    return new Identity(
        config.cluster(),
        config.node(),
        config.origin().joins()
            ? History.of(clusterId)
            : History.founded(clusterId, System.currentTimeMillis()),
        UUID.randomUUID().toString(),
        config.origin().joins(),
        false,
        config.origin().joins());
  }

  /**
   * Derives the cluster id from the cluster name and the initial member list, so that all founding
   * nodes get the same id without communicating. A second founding gets that id too, and only the
   * id of its {@link History} tells the two apart.
   */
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

  /** Returns the identity after a quorum loss: a one-node cluster with a new id. */
  public Identity goingOnAlone() {
    History next = history.recovered(UUID.randomUUID().toString(), System.currentTimeMillis());
    return new Identity(cluster, node, next, incarnation, joined, true, false);
  }

  /** Returns the id that distinguishes clusters of the same name for drivers and peers. */
  public String clusterId() {
    return history.clusterId();
  }

  /** Returns the cluster ids of the histories that this one replaces, the oldest first. */
  public List<String> formerIds() {
    List<String> ids = new ArrayList<>();
    history.ancestors().stream()
        .filter(Ancestor::replaced)
        .forEach(ancestor -> ids.add(0, ancestor.clusterId()));
    return ids;
  }

  public Identity withHistory(History newHistory) {
    return new Identity(cluster, node, newHistory, incarnation, joined, alone, newcomer);
  }

  /**
   * Returns a copy in which {@code alone} is false, so that the node no longer forces itself to be
   * the only voter. Used when a recovery from the loss of a majority is complete.
   */
  public Identity settled() {
    return new Identity(cluster, node, history, incarnation, joined, false, newcomer);
  }

  /** Returns the identity of a node that is no newcomer any more. */
  public Identity arrived() {
    return new Identity(cluster, node, history, incarnation, joined, alone, false);
  }

  /** Returns the cluster's name and id, for display and for drivers to tell clusters apart. */
  public String label() {
    return cluster + " (" + clusterId() + ")";
  }

  /** Returns the cluster id in a {@link #label}, or "" for other text. */
  public static String clusterIdIn(String label) {
    return label.endsWith(")")
        ? label.substring(label.lastIndexOf('(') + 1, label.length() - 1)
        : "";
  }

  /**
   * Whether this node may use a database that has the given cluster id: the cluster's current id,
   * one of its former ids, or an empty id.
   */
  public boolean accepts(String stateClusterId) {
    return stateClusterId.isEmpty()
        || stateClusterId.equals(clusterId())
        || formerIds().contains(stateClusterId);
  }

  /**
   * Whether a member with this id and incarnation (the random id of its data directory) is this
   * node, rather than another node that had the same id.
   */
  public boolean is(String id, String otherIncarnation) {
    return node.equals(id)
        && (incarnation.equals(otherIncarnation) || otherIncarnation.isEmpty() && !joined);
  }

  void write(Properties properties) {
    properties.setProperty("cluster", cluster);
    properties.setProperty("node", node);
    properties.setProperty("history", history.text());
    // Versions up to 0.3.0 read these two in place of the history.
    properties.setProperty("cluster.id", clusterId());
    properties.setProperty("cluster.formerIds", String.join(" ", formerIds()));
    properties.setProperty("incarnation", incarnation);
    properties.setProperty("joined", String.valueOf(joined));
    properties.setProperty("alone", String.valueOf(alone));
    properties.setProperty("newcomer", String.valueOf(newcomer));
  }

  /**
   * Reads an identity from the properties.
   *
   * @throws IllegalArgumentException if a required property is missing; the message names the
   *     property
   */
  static Identity read(Properties properties) {
    return new Identity(
        required(properties, "cluster"),
        required(properties, "node"),
        historyIn(properties),
        required(properties, "incarnation"),
        Boolean.parseBoolean(properties.getProperty("joined")),
        Boolean.parseBoolean(properties.getProperty("alone")),
        Boolean.parseBoolean(properties.getProperty("newcomer")));
  }

  private static History historyIn(Properties properties) {
    String clusterId = required(properties, "cluster.id");
    if (properties.containsKey("history")) {
      History history = History.parse(properties.getProperty("history"));
      if (history.clusterId().equals(clusterId)) {
        return history;
      }
    }
    // Each former id was replaced by a recovery, at an unknown time.
    List<String> ids = new ArrayList<>(idsIn(properties.getProperty("cluster.formerIds", "")));
    ids.add(clusterId);
    History history = History.of(ids.get(0));
    for (String id : ids.subList(1, ids.size())) {
      history = history.recovered(id, 0);
    }
    return history;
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
