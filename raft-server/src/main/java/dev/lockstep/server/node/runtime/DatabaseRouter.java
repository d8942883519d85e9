package dev.lockstep.server.node.runtime;

import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.server.net.ClientRouter;
import dev.lockstep.server.net.DatabaseClients;
import dev.lockstep.server.node.PeerLogin;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.sql.runtime.error.SqlState;
import java.util.concurrent.CompletableFuture;

/** Finds the database that a Hello names among those of this node. Thread-safe. */
final class DatabaseRouter implements ClientRouter {
  private final Databases databases;
  private volatile Routing routing = (hello, hosted) -> null;

  DatabaseRouter(Databases databases) {
    this.databases = databases;
  }

  void use(Routing newRouting) {
    routing = newRouting;
  }

  @Override
  public CompletableFuture<Failure> prepare(ClientMessage.Hello hello) {
    HostedDatabase hosted = databases.named(hello.database()).orElse(null);
    return hello.properties().containsKey(PeerLogin.DATABASE_ID)
            || (hosted != null && hosted.isFirst())
        ? null
        : routing.prepare(hello, hosted);
  }

  @Override
  public DatabaseClients route(ClientMessage.Hello hello) throws RefusedException {
    HostedDatabase hosted = databases.named(hello.database()).orElse(null);
    String id = hello.properties().get(PeerLogin.DATABASE_ID);
    if (id != null && (hosted == null || !hosted.id().equals(id))) {
      throw new RefusedException(
          new Failure(
              FailureKind.UNAVAILABLE,
              SqlState.INVALID_CATALOG_NAME.code(),
              "this node has no database of that name and id"));
    }
    if (id == null && (hosted == null || !hosted.isFirst())) {
      RefusedException.throwIfAny(routing.refusal(hello, hosted));
    }
    // The first database refuses an unknown name after the login.
    HostedDatabase chosen = hosted == null ? databases.first() : hosted;
    // The reason may name files and tables, and the client has not logged in.
    return chosen
        .current()
        .orElseThrow(() ->
            new RefusedException(
                Failures.unavailable(
                    "the database is not open on node "
                        + chosen.config().node()
                        + " at the moment; the node's log says why")))
        .clients();
  }

  @Override
  public void refused(String sqlState) {
    databases.first().latest().service().refused(sqlState);
  }
}
