package dev.lockstep.protocol;

/**
 * Describes a client connection for monitoring.
 *
 * @param number the connection's number on its node
 * @param application the application name given by the client, or empty
 * @param user the logged-in user, or empty
 * @param client the client's address
 * @param connectedMillis when the client connected, by the node's clock
 * @param session the session of the last request
 * @param active whether a request is in progress
 * @param text the SQL of the last request without literals, or null
 * @param stateMillis the time since the last request arrived or was answered, or since connecting
 *     if there was no request
 */
public record OpenConnection(
    long number,
    String application,
    String user,
    String client,
    long connectedMillis,
    SessionId session,
    boolean active,
    String text,
    long stateMillis) {

  void encode(WireWriter out) {
    out.writeVarLong(number);
    out.writeString(application);
    out.writeString(user);
    out.writeString(client);
    out.writeLong(connectedMillis);
    session.encode(out);
    out.writeBoolean(active);
    out.writeBoolean(text != null);
    out.writeString(text == null ? "" : text);
    out.writeVarLong(stateMillis);
  }

  static OpenConnection decode(WireReader in) {
    long number = in.readNonNegativeLong("number of a connection");
    String application = in.readString(Limits.ERROR_MESSAGE_BYTES_MAX, "bytes of an application");
    String user = in.readString(Limits.NAME_BYTES_MAX, "bytes of a user name");
    String client = in.readString(Limits.NAME_BYTES_MAX, "bytes of an address");
    long connected = in.readLong();
    SessionId session = SessionId.decode(in);
    boolean active = in.readBoolean();
    boolean hasText = in.readBoolean();
    String text = in.readString(Limits.ERROR_MESSAGE_BYTES_MAX, "bytes of a statement");
    return new OpenConnection(
        number,
        application,
        user,
        client,
        connected,
        session,
        active,
        hasText ? text : null,
        in.readNonNegativeLong("milliseconds"));
  }
}
