package dev.lockstep.server.client;

import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.Frame;
import dev.lockstep.protocol.ProtocolException;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ZoneOffsets;
import dev.lockstep.server.client.ClientService.Greeting;
import dev.lockstep.server.metrics.Measurements;
import dev.lockstep.server.query.Caller;
import dev.lockstep.server.query.ClientMode;
import dev.lockstep.server.query.ClientTraits;
import dev.lockstep.server.query.Permissions;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.request.ServiceOptions;
import dev.lockstep.server.request.ServingGate;
import dev.lockstep.sql.runtime.error.SqlState;
import java.security.SecureRandom;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** Answers the greetings of a database's clients, and opens their conversations. Thread-safe. */
final class Reception {
  private final SharedComponents shared;
  private final ServedDatabase database;
  private final Conversations conversations;
  private final Logins logins;
  private final AtomicLong lastConnection = new AtomicLong();
  private final SecureRandom random = new SecureRandom();

  Reception(SharedComponents shared, Measurements measurements) {
    this.shared = shared;
    this.database = shared.database();
    this.conversations = shared.conversations();
    this.logins = new Logins(database, measurements, database.options().login());
  }

  /** Opens a conversation for the node's own SQL. */
  Conversation internalConversation(ClientConnection connection) {
    ClientMessage.Hello hello =
        new ClientMessage.Hello(Frame.VERSION, Frame.VERSION, database.name(), "", Map.of());
    return letIn(connection, hello, Caller.NODE, "").conversation();
  }

  Greeting greet(ClientConnection connection, ClientMessage.Hello hello) {
    if (hello.versionMin() > Frame.VERSION || hello.versionMax() < Frame.OLDEST_VERSION) {
      return refusal(
          FailureKind.PROTOCOL, SqlState.PROTOCOL_VIOLATION.code(), versionsDiffer(hello));
    }
    Caller owner = conversations.ownerOf(hello.properties().get(ClientMessage.Hello.BESIDE));
    if (owner != null) {
      return letIn(connection, hello, owner.beside(), "");
    }
    return logins.begin(
        connection, hello, (caller, proof) -> letIn(connection, hello, caller, proof));
  }

  /**
   * Returns the error message for a client that has no protocol version in common with this node.
   * The message does not reveal the node's Lockstep release, because the client has not logged in
   * yet.
   */
  private static String versionsDiffer(ClientMessage.Hello hello) {
    return "this node speaks versions "
        + Frame.OLDEST_VERSION
        + " to "
        + Frame.VERSION
        + " of the protocol, the client "
        + hello.versionMin()
        + " to "
        + hello.versionMax()
        + (hello.versionMin() > Frame.VERSION
            ? ": upgrade the nodes, or use an older driver"
            : ": use a driver of release 0.5.0 or later");
  }

  private Greeting letIn(
      ClientConnection connection, ClientMessage.Hello hello, Caller caller, String proof) {
    ServiceOptions options = database.options();
    // Connections for status and cancel requests name no database.
    if (!hello.database().isEmpty() && !hello.database().equals(options.database())) {
      return refusal(
          FailureKind.UNAVAILABLE,
          SqlState.INVALID_CATALOG_NAME.code(),
          "database \""
              + hello.database()
              + "\" does not exist; this cluster keeps \""
              + options.database()
              + "\"");
    }
    ServerMessage.Failure closed =
        ClientMode.isOfDriver(hello) ? ServingGate.refusal(database) : null;
    if (closed != null) {
      return Greeting.refusal(closed);
    }
    ClientTraits traits;
    try {
      traits = new ClientTraits(database, hello, caller);
    } catch (ProtocolException e) {
      return refusal(
          FailureKind.STATEMENT,
          SqlState.INVALID_TIME_ZONE.code(),
          "the property "
              + ZoneOffsets.PROPERTY
              + " is no time zone, or a setting is too large: "
              + e.getMessage());
    }
    if (!Permissions.mayConnect(database, caller)) {
      return refusal(
          FailureKind.STATEMENT,
          SqlState.INSUFFICIENT_PRIVILEGE.code(),
          "permission denied for the database: CONNECT is needed");
    }
    long id = lastConnection.incrementAndGet();
    long cancelKey = random.nextLong();
    ClientMode mode = new ClientMode(database, hello);
    Permissions permissions = new Permissions(database, caller, connection.peer(), mode, traits);
    int version = Math.min(hello.versionMax(), Frame.VERSION);
    Calls calls = new Calls(shared, id, !hello.database().isEmpty(), version, permissions, traits);
    DatabaseConversation conversation =
        new DatabaseConversation(
            shared,
            calls,
            connection,
            hello,
            caller,
            FeedAnnouncements.of(hello, database.replica().feedProgress(), permissions),
            id,
            cancelKey);
    conversations.add(conversation);
    return new Greeting(
        new ServerMessage.Welcome(
            version,
            options.nodeId(),
            options.clusterId(),
            options.productVersion(),
            options.sqliteVersion(),
            id,
            cancelKey,
            database.topology(),
            proof,
            mode.welcomed().standardMode(),
            database.membership().history(),
            mode.welcomed().forClients()),
        conversation,
        null,
        null);
  }

  private static Greeting refusal(FailureKind kind, String sqlState, String message) {
    return Greeting.refusal(new ServerMessage.Failure(kind, sqlState, message));
  }
}
