package dev.lockstep.server.net;

import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.Message;
import dev.lockstep.protocol.ProtocolException;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.server.client.ClientConnection;
import dev.lockstep.server.client.ClientService;
import dev.lockstep.server.client.ClientService.Greeting;
import dev.lockstep.sql.error.SqlState;

/** Handles a client's messages until it has logged in. Confined to the connection's event loop. */
final class Handshake {
  private final ClientService service;
  private final ListenerOptions options;
  private final boolean overLimit;

  /** The handler for the next login message; null before the client's Hello. */
  private ClientService.LoginStep login;

  /**
   * Creates the handshake for a new connection.
   *
   * @param overLimit whether the client was accepted only to receive a "too many connections" error
   */
  Handshake(ClientService service, ListenerOptions options, boolean overLimit) {
    this.service = service;
    this.options = options;
    this.overLimit = overLimit;
  }

  /**
   * Answers the client's next handshake message.
   *
   * @throws ProtocolException if a different type of message is expected
   */
  Greeting take(ClientConnection connection, Message message) {
    Greeting greeting;
    if (login == null && message instanceof ClientMessage.Hello hello) {
      greeting = greet(connection, hello);
    } else if (login != null && message instanceof ClientMessage.Login next) {
      greeting = login.take(next);
    } else {
      throw new ProtocolException(
          message.type() + (login == null ? " before HELLO" : " before the login is done"));
    }
    login = greeting.next();
    return greeting;
  }

  private Greeting greet(ClientConnection connection, ClientMessage.Hello hello) {
    if (options.tls() != null && connection.tls() == null) {
      return Greeting.refusal(
          new Failure(
              FailureKind.STATEMENT,
              Limits.TLS_REQUIRED,
              "this node speaks TLS only: use sslmode=verify-full, or at least require"));
    }
    if (overLimit) {
      service.refused(SqlState.TOO_MANY_CONNECTIONS.code());
      return Greeting.refusal(
          new Failure(
              FailureKind.UNAVAILABLE,
              SqlState.TOO_MANY_CONNECTIONS.code(),
              "too many connections: the limit of this node is " + options.connectionsMax()));
    }
    return service.greet(connection, hello);
  }

  /** Returns the error message for a handshake timeout. */
  String overdue() {
    return (login == null ? "no HELLO" : "no login")
        + " within "
        + options.handshakeTimeoutMillis()
        + " ms";
  }
}
