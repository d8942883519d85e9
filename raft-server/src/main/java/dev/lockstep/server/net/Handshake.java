package dev.lockstep.server.net;

import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.Message;
import dev.lockstep.protocol.ProtocolException;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.server.client.ClientService;
import dev.lockstep.server.client.ClientService.Greeting;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.sql.runtime.error.SqlState;
import java.util.concurrent.CompletableFuture;

/** Handles a client's messages until it has logged in. Confined to the connection's event loop. */
final class Handshake {
  private final ClientRouter router;
  private final ListenerOptions options;
  private final boolean overLimit;

  /** The handler for the next login message; null before the client's Hello. */
  private ClientService.LoginStep login;

  /** The clients of the chosen database; null before the client's Hello. */
  private DatabaseClients database;

  /**
   * Creates the handshake for a new connection.
   *
   * @param overLimit whether the client was accepted only to receive a "too many connections" error
   */
  Handshake(ClientRouter router, ListenerOptions options, boolean overLimit) {
    this.router = router;
    this.options = options;
    this.overLimit = overLimit;
  }

  /** Returns what must complete before the message is taken; see {@link ClientRouter#prepare}. */
  CompletableFuture<Failure> prepare(ClientChannel connection, Message message) {
    boolean refusedAnyway = overLimit || (options.tls() != null && connection.tls() == null);
    return login == null && !refusedAnyway && message instanceof ClientMessage.Hello hello
        ? router.prepare(hello)
        : null;
  }

  /**
   * Answers the client's next handshake message.
   *
   * @throws ProtocolException if a different type of message is expected
   */
  Greeting take(ClientChannel connection, Message message) {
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

  private Greeting greet(ClientChannel connection, ClientMessage.Hello hello) {
    if (options.tls() != null && connection.tls() == null) {
      return Greeting.refusal(
          new Failure(
              FailureKind.STATEMENT,
              Limits.TLS_REQUIRED,
              "this node speaks TLS only: use sslmode=verify-full, or at least require"));
    }
    if (overLimit) {
      refused(SqlState.TOO_MANY_CONNECTIONS.code());
      return Greeting.refusal(
          new Failure(
              FailureKind.UNAVAILABLE,
              SqlState.TOO_MANY_CONNECTIONS.code(),
              "too many connections: the limit of this node is " + options.connectionsMax()));
    }
    try {
      database = router.route(hello);
      database.add(connection.channel());
    } catch (RefusedException e) {
      return Greeting.refusal(e.failure());
    }
    return database.service().greet(connection, hello);
  }

  DatabaseClients database() {
    return database;
  }

  /** Counts a refusal for the chosen database, or else for the node. */
  void refused(String sqlState) {
    if (database == null) {
      router.refused(sqlState);
    } else {
      database.service().refused(sqlState);
    }
  }

  /** Returns the error message for a handshake timeout. */
  String overdue() {
    return (login == null ? "no HELLO" : "no login")
        + " within "
        + options.handshakeTimeoutMillis()
        + " ms";
  }
}
