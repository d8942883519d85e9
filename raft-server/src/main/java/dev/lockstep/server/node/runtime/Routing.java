package dev.lockstep.server.node.runtime;

import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.ServerMessage;
import java.util.concurrent.CompletableFuture;

/** Decides by the catalog whether a client may use an additional database on this node. */
public interface Routing {
  /** See {@link dev.lockstep.server.net.ClientRouter#prepare}. */
  default CompletableFuture<ServerMessage.Failure> prepare(
      ClientMessage.Hello hello, HostedDatabase hosted) {
    return null;
  }

  /**
   * Called on an event loop before the login; must not block. Questions between nodes skip it.
   *
   * @param hosted this node's copy of the database that the Hello names, or null
   * @return the refusal, or null to admit the client if there is a copy
   */
  ServerMessage.Failure refusal(ClientMessage.Hello hello, HostedDatabase hosted);
}
