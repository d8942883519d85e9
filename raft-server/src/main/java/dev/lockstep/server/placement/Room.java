package dev.lockstep.server.placement;

import dev.lockstep.sql.runtime.stored.DatabaseCatalog;
import dev.lockstep.sql.runtime.stored.DatabaseEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Tells whether a copy fits on a node's disk, and leaves the reserve free. A node that does not
 * report its room passes; it checks again before it stores a snapshot.
 */
public record Room(DatabaseCatalog catalog, Survey survey) {
  private static final long MIB = 1 << 20;

  /** What an empty database takes. */
  private static final long COPY_BYTES_MIN = MIB;

  /**
   * Returns why a node cannot be given a copy, beside those that are still on their way to it.
   *
   * @param id of the database, which may be new
   */
  Optional<String> shortage(String id, String node) {
    long promised =
        catalog.live().stream()
            .filter(entry -> entry.state() != DatabaseEntry.State.READY)
            .filter(entry -> !entry.id().equals(id) && entry.nodes().contains(node))
            .filter(entry -> !votes(entry.id(), node))
            .mapToLong(entry -> missingBytes(entry.id(), node))
            .sum();
    return shortage(node, missingBytes(id, node), promised, "a copy");
  }

  /** Returns why a node cannot store so many further bytes. */
  public Optional<String> shortage(String node, long bytes, String what) {
    return shortage(node, bytes, 0, what);
  }

  /** Returns why a node cannot begin the copies that it should have, by the database's id. */
  public Map<String, String> waitsOf(String node) {
    Map<String, String> waits = new TreeMap<>();
    for (DatabaseEntry entry : catalog.live()) {
      if (entry.nodes().contains(node) && survey.copy(entry.id(), node).isEmpty()) {
        shortage(node, missingBytes(entry.id(), node), "a copy")
            .ifPresent(why -> waits.put(entry.id(), why));
      }
    }
    return waits;
  }

  /**
   * Returns the deletions of a node's unfinished copies that must give their room back: because the
   * disk is down to its reserve, or because they are no longer wanted and cannot be finished. Such
   * a copy has never voted, and without room it cannot catch up and get a vote.
   */
  public List<Action> releasesOf(String node) {
    boolean isFull = roomOf(node) < 0;
    List<Action> releases = new ArrayList<>();
    for (DatabaseEntry entry : catalog.live()) {
      if (isUnfinished(entry, node)
          && (isFull
              || (!entry.nodes().contains(node)
                  && missingBytes(entry.id(), node) > roomOf(node)))) {
        releases.add(new Action.Delete(entry.id(), true));
      }
    }
    return releases;
  }

  private boolean isUnfinished(DatabaseEntry entry, String node) {
    Survey current = survey.within(catalog);
    return current
            .copy(entry.id(), node)
            .filter(copy -> copy.is(CopyReport.Flag.JOINING))
            .isPresent()
        && current
            .leader(entry.id())
            .filter(leader -> !leader.group().voters().contains(node))
            .isPresent();
  }

  /** Leaves out the databases that the node has no room for, so that it does not join them. */
  public Survey surveyFor(String node) {
    Map<String, String> waits = waitsOf(node);
    return survey.only(copy -> !waits.containsKey(copy.id()));
  }

  private Optional<String> shortage(String node, long bytes, long promised, String what) {
    long room = roomOf(node);
    if (bytes + promised <= room) {
      return Optional.empty();
    }
    return Optional.of(
        "node %s has no room for %s: it needs %d MiB, and %d MiB are free beyond the reserve%s"
            .formatted(
                node,
                what,
                mebibytes(bytes),
                Math.max(0, room) / MIB,
                promised == 0
                    ? ""
                    : ", of which other moves need " + mebibytes(promised) + " MiB"));
  }

  private long roomOf(String node) {
    return survey
        .of(node)
        .map(NodeReport::roomBytes)
        .orElse(OptionalLong.empty())
        .orElse(Long.MAX_VALUE);
  }

  private static long mebibytes(long bytes) {
    return (bytes + MIB - 1) / MIB;
  }

  private boolean votes(String id, String node) {
    return survey.leader(id).filter(leader -> leader.group().voters().contains(node)).isPresent();
  }

  private long missingBytes(String id, String node) {
    long held = footprint(id, node).map(Footprint::heldBytes).orElse(0L);
    return Math.max(0, Math.max(COPY_BYTES_MIN, neededBytes(id)) - held);
  }

  /** The leader sends the data. Without one, any copy may become the leader. */
  private long neededBytes(String id) {
    return survey
        .leader(id)
        .map(this::neededBytes)
        .orElseGet(() -> survey.copies(id).stream().mapToLong(this::neededBytes).max().orElse(0));
  }

  /** A node of version 0.3.0 reports only the size of its state. */
  private long neededBytes(CopyReport copy) {
    return footprint(copy.id(), copy.node())
        .orElseGet(() -> Footprint.of(0, copy.sizeBytes(), 0))
        .neededBytes();
  }

  private Optional<Footprint> footprint(String id, String node) {
    return survey.of(node).map(report -> report.footprints().get(id));
  }
}
