package dev.lockstep.server.node.placement;

import dev.lockstep.server.disk.DiskSpace;
import dev.lockstep.server.log.jraft.storage.EngineStorage;
import dev.lockstep.server.node.directory.DataDirectory;
import dev.lockstep.server.node.runtime.Database;
import dev.lockstep.server.node.runtime.Databases;
import dev.lockstep.server.node.runtime.HostedDatabase;
import dev.lockstep.server.placement.Footprint;
import dev.lockstep.server.placement.NodeChoice;
import dev.lockstep.server.placement.NodeReport;
import dev.lockstep.server.placement.Survey;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports this node's disk space, and keeps it from copies that do not fit. Thread-safe. */
final class LocalRoom {
  private static final Logger LOG = LoggerFactory.getLogger(LocalRoom.class);

  private final Databases databases;

  /** Why this node does not begin a copy, by the database's id. */
  private volatile Map<String, String> waits = Map.of();

  /** Why no node is chosen for a missing copy, while this node is the coordinator. */
  private volatile Map<String, String> coordinatorWaits = Map.of();

  LocalRoom(Databases databases) {
    this.databases = databases;
  }

  /** Returns the survey on which this node may plan, and notes what has to wait. */
  Survey admit(NodeChoice choice) {
    String node = databases.first().config().node();
    Map<String, String> now = choice.room().waitsOf(node);
    now.forEach((id, why) -> {
      if (!waits.containsKey(id)) {
        LOG.warn("{} waits: {}", choice.catalog().withId(id).orElseThrow().name(), why);
      }
    });
    waits = now;
    return choice.room().surveyFor(node);
  }

  /** Call if the node lacks no copy. */
  void clearWaits() {
    waits = Map.of();
  }

  void coordinatorWaits(Map<String, String> reasons) {
    coordinatorWaits = Map.copyOf(reasons);
  }

  NodeReport addTo(NodeReport report) {
    Map<String, String> allWaits = new TreeMap<>(coordinatorWaits);
    allWaits.putAll(waits);
    Map<String, Footprint> footprints = new TreeMap<>();
    for (HostedDatabase copy : databases.all()) {
      if (!copy.isFirst()) {
        footprints.put(copy.id(), footprintOf(copy));
      }
    }
    allWaits.putAll(report.waits());
    NodeReport measured = report.withFootprints(footprints).withWaits(allWaits);
    try {
      return measured.withRoom(DiskSpace.roomBytes(databases.first().config().dataDirectory()));
    } catch (IOException e) {
      LOG.debug("the room on the disk is not known", e);
      return measured;
    }
  }

  private static Footprint footprintOf(HostedDatabase copy) {
    Path directory = copy.config().dataDirectory();
    // A closed copy is counted whole, for lack of a better figure.
    long held = DiskSpace.bytesIn(directory);
    Optional<Database> open = copy.current();
    if (open.isEmpty()) {
      return new Footprint(held, held);
    }
    return Footprint.of(
        held,
        open.get().replica().storage().storedBytes(),
        DiskSpace.bytesIn(EngineStorage.logIn(DataDirectory.logOf(directory, copy.name()))));
  }
}
