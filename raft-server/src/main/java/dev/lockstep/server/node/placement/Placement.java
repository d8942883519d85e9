package dev.lockstep.server.node.placement;

import dev.lockstep.protocol.AdminResponse;
import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.server.apply.ReplicaListener;
import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.node.runtime.Database;
import dev.lockstep.server.node.runtime.Databases;
import dev.lockstep.server.placement.Action;
import dev.lockstep.server.placement.CatalogChanges;
import dev.lockstep.server.placement.CopyReport;
import dev.lockstep.server.placement.DatabaseSummary;
import dev.lockstep.server.placement.NodeChoice;
import dev.lockstep.server.placement.NodePlan;
import dev.lockstep.server.placement.Room;
import dev.lockstep.server.placement.Survey;
import dev.lockstep.server.request.ClusterDatabases;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.MemberChangeException;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.Request;
import dev.lockstep.server.state.MemberList;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.DatabaseCatalog;
import dev.lockstep.sql.runtime.stored.DatabaseEntry;
import dev.lockstep.sql.syntax.DatabaseCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node's part in creating, moving and dropping the cluster's databases. Thread-safe. */
public final class Placement implements ClusterDatabases, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Placement.class);

  private final Databases databases;
  private final ClusterCatalog catalog;
  private final LocalCopies copies;
  private final LocalRoom room;
  private final PlacementReconciler reconciler;

  private Placement(Databases databases) {
    this.databases = databases;
    this.catalog = new ClusterCatalog(databases.first());
    this.copies = new LocalCopies(databases);
    this.room = new LocalRoom(databases);
    this.reconciler = new PlacementReconciler(databases.first(), catalog, copies, room);
  }

  /** Call once the first database is open, and before the node accepts clients. */
  public static Placement attachTo(Databases databases) {
    Placement placement = new Placement(databases);
    databases.belongTo(placement);
    databases.route(new CatalogRouting(placement.catalog, placement.copies));
    placement.setAsideSuperseded();
    databases.onOpen(placement::watch);
    return placement;
  }

  /** Acts on what the other nodes have said at the start, before an old copy can serve anybody. */
  private void setAsideSuperseded() {
    Survey survey = catalog.survey(databases.peersAtStart());
    NodePlan plan = copies.plan(catalog.local());
    for (CopyReport copy : plan.own().copies().values()) {
      try {
        if (plan.isSuperseded(copy, survey)) {
          copies.carryOut(new Action.SetAside(copy.id()));
        }
      } catch (IOException e) {
        LOG.error("the old copy of database {} is closed, but not set aside yet", copy.name(), e);
      }
    }
  }

  private void watch(Database database) {
    if (!database.served().isFirst()) {
      return;
    }
    database
        .replica()
        .addListener(
            new ReplicaListener() {
              private long version;

              @Override
              public void applied(int entries, long nanos) {
                if (version != database.replica().databases().version()) {
                  version = database.replica().databases().version();
                  reconciler.wake();
                }
              }

              @Override
              public void fileReplaced(Path file) {
                reconciler.wake();
              }

              @Override
              public void membersChanged(MemberList members) {
                reconciler.wake();
              }

              @Override
              public void leadershipGained(long term) {
                reconciler.wake();
              }
            });
    reconciler.wake();
  }

  @Override
  public ServerMessage execute(Request request, DatabaseCommand command) throws RefusedException {
    return new DatabaseStatement(catalog, request, command).run();
  }

  @Override
  public boolean hasFurther() {
    return !catalog.local().live().isEmpty();
  }

  @Override
  public List<DatabaseSummary> list() {
    AdminResponse.Members first = catalog.first().membership().describe();
    List<String> nodes = first.members().stream().map(ClusterMember::id).sorted().toList();
    List<DatabaseSummary> all = new ArrayList<>();
    all.add(
        new DatabaseSummary(
            first.database(),
            first.clusterId(),
            "ready",
            nodes,
            nodes,
            first.leader(),
            catalog.first().replica().storage().storedBytes(),
            "",
            -1));
    all.addAll(DatabaseSummary.ofStatuses(catalog.statuses()));
    return all;
  }

  @Override
  public void evacuate(String node) throws MemberChangeException {
    NodeChoice choice = catalog.patientChoice();
    CatalogChanges rules = new CatalogChanges(catalog.first().name(), choice);
    List<String> left = rules.dependingOn(node).stream().map(DatabaseEntry::name).toList();
    if (left.isEmpty()) {
      return;
    }
    try {
      catalog.store(choice.catalog(), rules.evacuate(node));
    } catch (StatementException e) {
      throw new MemberChangeException(e.error().message());
    } catch (RefusedException e) {
      throw busy(e.failure().message());
    }
    throw busy(MOVING_OFF + node + ": " + String.join(", ", left));
  }

  @Override
  public List<String> leaderlessOn(String node) {
    NodeChoice choice = catalog.patientChoice();
    return new CatalogChanges(catalog.first().name(), choice)
        .dependingOn(node).stream()
            .filter(DatabaseEntry::admitsClients)
            .filter(entry -> choice.survey().leader(entry.id()).isEmpty())
            .map(DatabaseEntry::name)
            .toList();
  }

  @Override
  public void requireRoom(List<String> nodes, long bytes, String what) throws RefusedException {
    Room rule = catalog.patientChoice().room();
    List<String> shortages =
        nodes.stream().flatMap(node -> rule.shortage(node, bytes, what).stream()).toList();
    if (!shortages.isEmpty()) {
      throw new RefusedException(Failures.diskFull(String.join("; ", shortages)));
    }
  }

  private static MemberChangeException busy(String why) {
    return new MemberChangeException(new LogFailure(LogFailure.Kind.BUSY, why));
  }

  @Override
  public void describe(boolean first, Map<String, String> status) {
    DatabaseCatalog known = catalog.local();
    String firstName = catalog.first().name();
    status.put("database.first", firstName);
    status.put(
        "database.names",
        Stream.concat(
                Stream.of(firstName),
                known.live().stream().filter(DatabaseEntry::admitsClients).map(DatabaseEntry::name))
            .collect(Collectors.joining(" ")));
    if (first) {
      status.put(
          "setting.replaceCopiesAfter",
          catalog.replaceCopiesAfter().map(time -> time.toSeconds() + "s").orElse("off"));
      DatabaseSummary.describe(known, status);
      room.addTo(copies.report(known)).describe(status);
    }
    AsideCopies.describe(databases, first ? "" : status.get("database"), status);
  }

  @Override
  public void close() {
    reconciler.close();
  }
}
