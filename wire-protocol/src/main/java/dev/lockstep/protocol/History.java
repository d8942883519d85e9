package dev.lockstep.protocol;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;

/**
 * Identifies one line of a database's writes. Founding a cluster, recovering it and restoring a
 * backup each begin a history. Two copies of a database can be reconciled only if they have the
 * same history.
 *
 * @param clusterId the id that drivers and peers of all versions compare. It is random, except in a
 *     cluster founded from a member list, where every founding gives the same id.
 * @param id the random id of the history. It is the cluster id if that is random. Otherwise the
 *     first leader with format 5 draws it, and it is empty until then.
 * @param beganMillis when the history began, or was first recorded; 0 if unknown
 * @param ancestors the histories from which this one has data, the most recent first
 */
public record History(
    String clusterId, String id, Beginning beginning, long beganMillis, List<Ancestor> ancestors) {

  /** Older ancestors are forgotten, so that the text of a history fits into a name's length. */
  private static final int ANCESTORS_MAX = 32;

  /** The version of the UUIDs that are computed from a name. */
  private static final int NAME_BASED_UUID = 3;

  /** The act that began a history. */
  public enum Beginning {
    FOUNDED,
    RECOVERED,
    RESTORED
  }

  /**
   * An earlier history.
   *
   * @param id the ancestor's id; empty if it had recorded none
   * @param lastIndex the last entry of the ancestor's log that its descendant has; 0 if unknown
   * @param replaced whether the ancestor is retired, and must not serve again. A rehearsed restore
   *     replaces nothing.
   */
  public record Ancestor(String clusterId, String id, long lastIndex, boolean replaced) {
    /** Whether this ancestor is the given history, as far as their ids tell. */
    public boolean is(History history) {
      return history.hasIds(clusterId, id);
    }
  }

  public History {
    ancestors = List.copyOf(ancestors.subList(0, Math.min(ancestors.size(), ANCESTORS_MAX)));
  }

  /** Returns what a cluster id alone says about a history, as for the data of an older version. */
  public static History of(String clusterId) {
    return new History(
        clusterId, isDerived(clusterId) ? "" : clusterId, Beginning.FOUNDED, 0, List.of());
  }

  /** Begins a history without an ancestor. */
  public static History founded(String clusterId, long nowMillis) {
    return new History(clusterId, of(clusterId).id, Beginning.FOUNDED, nowMillis, List.of());
  }

  private static boolean isDerived(String clusterId) {
    try {
      return UUID.fromString(clusterId).version() == NAME_BASED_UUID;
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  /**
   * Begins the history that continues this one after the loss of a majority, and replaces it.
   *
   * @param newId a random id
   */
  public History recovered(String newId, long nowMillis) {
    return new History(newId, newId, Beginning.RECOVERED, nowMillis, List.of())
        .withAncestor(this, 0, true);
  }

  /**
   * Begins a history from a backup of this one.
   *
   * @param newId a random id
   * @param lastIndex the last entry that the backup contains
   * @param replaces whether this history is retired; false for a rehearsal
   */
  public History restored(String newId, long nowMillis, long lastIndex, boolean replaces) {
    return new History(newId, newId, Beginning.RESTORED, nowMillis, List.of())
        .withAncestor(this, lastIndex, replaces);
  }

  /** Returns this history with {@code parent} and its ancestors in front of the present ones. */
  public History withAncestor(History parent, long lastIndex, boolean replaces) {
    List<Ancestor> all = new ArrayList<>();
    all.add(new Ancestor(parent.clusterId, parent.id, lastIndex, replaces));
    for (Ancestor older : parent.ancestors) {
      // A rehearsal must not count as the successor of anything.
      all.add(new Ancestor(older.clusterId, older.id, older.lastIndex, replaces && older.replaced));
    }
    all.addAll(ancestors);
    // The parent may descend from this history, which must not retire itself.
    all.removeIf(ancestor -> ancestor.clusterId.equals(clusterId) && ancestor.id.equals(id));
    return new History(clusterId, id, beginning, beganMillis, all);
  }

  /** Fills in the last entry taken from the most recent ancestor, unless it is known already. */
  public History branchedAt(long lastIndex) {
    if (ancestors.isEmpty() || ancestors.get(0).lastIndex != 0) {
      return this;
    }
    List<Ancestor> all = new ArrayList<>(ancestors);
    Ancestor parent = all.get(0);
    all.set(0, new Ancestor(parent.clusterId, parent.id, lastIndex, parent.replaced));
    return new History(clusterId, id, beginning, beganMillis, all);
  }

  /** Returns this history with an id and a time, of which it keeps those that it has. */
  public History completed(String randomId, long nowMillis) {
    return new History(
        clusterId,
        id.isEmpty() ? randomId : id,
        beginning,
        beganMillis == 0 ? nowMillis : beganMillis,
        ancestors);
  }

  /** Returns the id, or the cluster id until an id is recorded. */
  public String name() {
    return id.isEmpty() ? clusterId : id;
  }

  /**
   * Whether the two may be the same history. The answer is certain unless one of them has no id
   * yet.
   */
  public boolean mayBe(History other) {
    return hasIds(other.clusterId, other.id);
  }

  private boolean hasIds(String otherClusterId, String otherId) {
    return clusterId.equals(otherClusterId)
        && (id.isEmpty() || otherId.isEmpty() || id.equals(otherId));
  }

  /** Whether {@code other} is among this history's ancestors. */
  public boolean descendsFrom(History other) {
    return ancestors.stream().anyMatch(ancestor -> ancestor.is(other));
  }

  /**
   * Whether this history has retired {@code other}, directly or through its ancestors. It never
   * retires what may be itself, such as a new member that does not know the history's id yet.
   */
  public boolean replaces(History other) {
    return !mayBe(other)
        && ancestors.stream().anyMatch(ancestor -> ancestor.replaced && ancestor.is(other));
  }

  /** Returns the history as one line, which files, manifests, messages and the status share. */
  public String text() {
    StringBuilder text = new StringBuilder();
    text.append(clusterId).append(',').append(id).append(',');
    text.append(beginning.name().toLowerCase(Locale.ROOT)).append(',').append(beganMillis);
    for (Ancestor ancestor : ancestors) {
      text.append(' ').append(ancestor.clusterId).append(',').append(ancestor.id).append(',');
      text.append(ancestor.replaced ? "replaced" : "copied").append(',').append(ancestor.lastIndex);
    }
    return text.toString();
  }

  /**
   * Reads the result of {@link #text}.
   *
   * @throws IllegalArgumentException if the text is not that of a history
   */
  public static History parse(String text) {
    String[] parts = text.split(" ", -1);
    List<Ancestor> ancestors = new ArrayList<>();
    for (int i = 1; i < parts.length; i++) {
      String[] fields = fieldsOf(parts[i]);
      if (!fields[2].equals("replaced") && !fields[2].equals("copied")) {
        throw new IllegalArgumentException("'" + parts[i] + "' is not an ancestor of a history");
      }
      ancestors.add(
          new Ancestor(
              fields[0], fields[1], Long.parseLong(fields[3]), fields[2].equals("replaced")));
    }
    String[] own = fieldsOf(parts[0]);
    return new History(
        own[0],
        own[1],
        Beginning.valueOf(own[2].toUpperCase(Locale.ROOT)),
        Long.parseLong(own[3]),
        ancestors);
  }

  private static String[] fieldsOf(String part) {
    String[] fields = part.split(",", -1);
    if (fields.length != 4) {
      throw new IllegalArgumentException("'" + part + "' is not a part of a history");
    }
    return fields;
  }

  public void encode(WireWriter out) {
    out.writeString(text());
  }

  public static History decode(WireReader in) {
    String text = in.readString(Limits.NAME_BYTES_MAX, "bytes of a history");
    try {
      History history = parse(text);
      if (history.text().equals(text)) {
        return history;
      }
    } catch (IllegalArgumentException e) {
      // The exception below reports it.
    }
    throw new ProtocolException("not a history: " + text);
  }
}
