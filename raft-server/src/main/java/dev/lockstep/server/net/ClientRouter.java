package dev.lockstep.server.net;

import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.server.request.RefusedException;
import java.util.concurrent.CompletableFuture;

/** Chooses the database of a new connection. Called on event loops; must not block. */
public interface ClientRouter {
  /**
   * Begins to find out what {@link #route} needs to know.
   *
   * @return null if that is known; else a future of null, or of the client's refusal
   */
  default CompletableFuture<ServerMessage.Failure> prepare(ClientMessage.Hello hello) {
    return null;
  }

  /** Returns the clients of the database that the Hello names, or throws the answer. */
  DatabaseClients route(ClientMessage.Hello hello) throws RefusedException;

  /** Records that the listener rejected a connection before it had chosen a database. */
  void refused(String sqlState);
}
