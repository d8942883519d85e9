package dev.lockstep.server.net;

import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.server.request.RefusedException;

/** Chooses the database of a new connection. Called on event loops; must not block. */
public interface ClientRouter {
  /** Returns the clients of the database that the Hello names, or throws the answer. */
  DatabaseClients route(ClientMessage.Hello hello) throws RefusedException;

  /** Records that the listener rejected a connection before it had chosen a database. */
  void refused(String sqlState);
}
