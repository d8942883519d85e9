package dev.lockstep.server.node.placement;

import dev.lockstep.protocol.ClientMessage.Hello;
import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.Topology;
import dev.lockstep.server.node.directory.Identity;
import dev.lockstep.server.node.runtime.HostedDatabase;
import dev.lockstep.server.node.runtime.Routing;
import dev.lockstep.server.request.Failures;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.stored.DatabaseCatalog;
import dev.lockstep.sql.runtime.stored.DatabaseEntry;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Admits a client to a local copy, sends it to other nodes, or refuses the name. Thread-safe. */
final class CatalogRouting implements Routing {
  private static final long CATCH_UP_MILLIS = 2_000;

  private final ClusterCatalog catalog;
  private final LocalCopies copies;

  CatalogRouting(ClusterCatalog catalog, LocalCopies copies) {
    this.catalog = catalog;
    this.copies = copies;
  }

  /** Only a current catalog can say that a database does not exist, or is not ready. */
  @Override
  public CompletableFuture<Failure> prepare(Hello hello, HostedDatabase hosted) {
    DatabaseCatalog known = catalog.local();
    if (endOfKnown(hello, known).isPresent()
        || serves(hosted, known)
        || known.named(hello.database()).filter(DatabaseEntry::admitsClients).isPresent()) {
      return null;
    }
    Failure unsure =
        redirect(hello, "is not known to this node, which cannot reach the leader", node -> true);
    return catalog
        .catchUp()
        .thenApply(failure -> failure == null ? null : unsure)
        .completeOnTimeout(unsure, CATCH_UP_MILLIS, TimeUnit.MILLISECONDS);
  }

  @Override
  public Failure refusal(Hello hello, HostedDatabase hosted) {
    DatabaseCatalog known = catalog.local();
    DatabaseEntry entry = known.named(hello.database()).orElse(null);
    Optional<String> end = endOfKnown(hello, known);
    if (end.isPresent()) {
      return Failures.statement(
          SqlState.ADMIN_SHUTDOWN, subject(hello) + end.get() + "; open a new connection");
    } else if (serves(hosted, known)) {
      return null;
    } else if (entry != null) {
      // The catalog does not say where a move comes from.
      return redirect(
          hello,
          entry.admitsClients() ? "is not open on this node" : "is being created",
          node -> entry.state() == DatabaseEntry.State.MOVING || entry.nodes().contains(node));
    } else if (hosted == null && known.version() == 0) {
      // A cluster with one database tells its name only after a login.
      return null;
    }
    return new Failure(
        FailureKind.UNAVAILABLE,
        SqlState.INVALID_CATALOG_NAME.code(),
        subject(hello)
            + "does not exist; this cluster keeps \""
            + catalog.first().name()
            + (known.live().isEmpty() ? "\"" : "\" and those in lockstep.all_databases"));
  }

  /** Says what has ended the history to which the client was connected, if anything has. */
  private static Optional<String> endOfKnown(Hello hello, DatabaseCatalog known) {
    String history = Identity.clusterIdIn(hello.properties().getOrDefault(Hello.KNOWN_CLUSTER, ""));
    DatabaseEntry entry = history.isEmpty() ? null : known.withHistory(history).orElse(null);
    if (entry == null) {
      return Optional.empty();
    } else if (entry.state() == DatabaseEntry.State.DROPPED) {
      return Optional.of("was dropped");
    }
    return entry.history().equals(history)
        ? Optional.empty()
        : Optional.of("was recovered, and may lack the latest writes");
  }

  /** Whether the copy has the catalog's history, or a later one that is not recorded yet. */
  private static boolean hasHistory(HostedDatabase hosted, DatabaseEntry entry) {
    Identity identity = hosted.members().identity();
    return identity.clusterId().equals(entry.history())
        || entry.recoveries().isEmpty()
        || identity.formerIds().contains(entry.history());
  }

  private boolean serves(HostedDatabase hosted, DatabaseCatalog known) {
    if (hosted == null || known.isDropped(hosted.id())) {
      return false;
    }
    Optional<DatabaseEntry> entry = known.withId(hosted.id()).filter(DatabaseEntry::admitsClients);
    if (entry.isEmpty()) {
      return copies.isAdmitted(hosted);
    } else if (hosted.current().isEmpty() || !hasHistory(hosted, entry.get())) {
      return false;
    }
    // A copy that is left over from a move knows only former members, and former passwords.
    return entry.get().nodes().contains(hosted.config().node())
        || (entry.get().state() == DatabaseEntry.State.MOVING
            && hosted.current().filter(open -> open.served().unavailable() == null).isPresent());
  }

  private Failure redirect(Hello hello, String why, Predicate<String> nodes) {
    List<Topology.Member> members =
        catalog.first().membership().members().stream()
            .filter(member -> nodes.test(member.nodeId()))
            .toList();
    return new Failure(
        FailureKind.UNAVAILABLE,
        SqlState.CANNOT_CONNECT_NOW.code(),
        0,
        subject(hello) + why,
        0,
        0,
        new Topology(0, "", members));
  }

  private static String subject(Hello hello) {
    return "database \"" + hello.database() + "\" ";
  }
}
