package dev.lockstep.sql.runtime.stored;

import dev.lockstep.sql.runtime.value.Collation;
import java.util.List;
import java.util.stream.Stream;

/**
 * A row of the {@link DatabaseCatalog}.
 *
 * @param id random, and never used again
 * @param nodes the nodes that should have a copy; the first is the preferred leader
 * @param copies how many nodes the database gets, as soon as the cluster has enough
 * @param avoided the incarnation of a node that is being removed and must not be chosen, or ""
 * @param problem why the creation was given up, or ""
 * @param recoveries the histories that {@code lockstep recover} has begun, the oldest first. The
 *     database's first history has the database's id.
 */
public record DatabaseEntry(
    String id,
    String name,
    State state,
    List<String> nodes,
    int copies,
    String avoided,
    Origin origin,
    String problem,
    List<String> recoveries) {
  public DatabaseEntry {
    nodes = List.copyOf(nodes);
    recoveries = List.copyOf(recoveries);
  }

  /** Where a database is in its life. */
  public enum State {
    /** No client is admitted, so the attempt can still be given up. */
    CREATING,
    /** Exactly the wanted nodes vote. */
    READY,
    MOVING,
    /** A tombstone. It stays for ever, because a node may return with a copy at any time. */
    DROPPED
  }

  /**
   * How a database begins.
   *
   * @param founder the node that makes the first copy
   * @param founderStart the id of the founder's process. No later process may found the database,
   *     because it cannot know whether it has lost an earlier copy
   * @param pinned whether the latest statement about the nodes has named them
   * @param upload the token of a file on the founder, or "" for an empty database
   * @param collation the default with which an empty database begins
   */
  public record Origin(
      String founder,
      String founderStart,
      boolean pinned,
      boolean standardMode,
      String upload,
      Collation collation) {
    /** Describes a database whose texts sort by code point, or as its file says. */
    public Origin(
        String founder, String founderStart, boolean pinned, boolean standardMode, String upload) {
      this(founder, founderStart, pinned, standardMode, upload, Collation.C);
    }
  }

  public boolean admitsClients() {
    return state == State.READY || state == State.MOVING;
  }

  /** Returns the id of the history that clients are to meet. */
  public String history() {
    return recoveries.isEmpty() ? id : recoveries.get(recoveries.size() - 1);
  }

  /** Returns the ids of the histories that must not serve again. */
  public List<String> replacedHistories() {
    return Stream.concat(Stream.of(id), recoveries.stream()).limit(recoveries.size()).toList();
  }

  /** Returns the entry with another history, which replaces the present one. */
  public DatabaseEntry recoveredAs(String history) {
    List<String> all = Stream.concat(recoveries.stream(), Stream.of(history)).toList();
    return new DatabaseEntry(id, name, state, nodes, copies, avoided, origin, problem, all);
  }

  public DatabaseEntry in(State next) {
    return new DatabaseEntry(id, name, next, nodes, copies, avoided, origin, problem, recoveries);
  }

  public DatabaseEntry movingTo(List<String> wanted, int wantedCopies, String newAvoided) {
    return new DatabaseEntry(
        id, name, State.MOVING, wanted, wantedCopies, newAvoided, origin, problem, recoveries);
  }

  public DatabaseEntry pinned(boolean pinned) {
    Origin changed =
        new Origin(
            origin.founder,
            origin.founderStart,
            pinned,
            origin.standardMode,
            origin.upload,
            origin.collation);
    return new DatabaseEntry(id, name, state, nodes, copies, avoided, changed, problem, recoveries);
  }

  /** Returns the tombstone of a creation that has failed. */
  public DatabaseEntry abandoned(String why) {
    return new DatabaseEntry(
        id, name, State.DROPPED, nodes, copies, avoided, origin, why, recoveries);
  }
}
