package dev.lockstep.server.node.admin;

import dev.lockstep.protocol.AdminRequest;
import dev.lockstep.protocol.AdminResponse;
import dev.lockstep.protocol.CertificateFailure;
import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.Frame;
import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.ProtocolException;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.WireWriter;
import dev.lockstep.protocol.scram.ChannelBinding;
import dev.lockstep.protocol.scram.ScramClient;
import dev.lockstep.protocol.scram.ScramPassword;
import dev.lockstep.server.access.LoginOptions;
import dev.lockstep.server.history.HistoryReport;
import dev.lockstep.server.node.PeerLogin;
import dev.lockstep.server.node.Secret;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;

/**
 * A blocking connection to a node's client port, for administrative requests. Not thread-safe,
 * except for {@link #close}, which aborts a running request.
 */
public final class AdminClient implements Closeable {
  private static final int CONNECT_MILLIS = 2_000;

  private final Socket socket = new Socket();

  /** The socket used for I/O: {@link #socket} or its TLS wrapper. */
  private Socket stream = socket;

  private final String where;
  private DataInputStream in;
  private int lastRequest;

  private AdminClient(String host, int port) {
    this.where = host + ":" + port;
  }

  /** A new connection and the node's handshake response. */
  public record Opened(AdminClient client, ServerMessage.Welcome welcome) {}

  /** Connects anonymously and without TLS. */
  public static Opened open(String host, int port, String database, int timeoutMillis)
      throws IOException {
    return open(PeerLogin.NOBODY, host, port, database, timeoutMillis);
  }

  /**
   * Connects to a node and logs in.
   *
   * @param login the credentials
   * @param database the database for all requests; empty for that of the login
   * @param timeoutMillis the timeout for each response
   * @throws IOException if the node does not respond, or refuses the connection
   */
  public static Opened open(
      PeerLogin login, String host, int port, String database, int timeoutMillis)
      throws IOException {
    return open(login, new InetSocketAddress(host, port), database, timeoutMillis);
  }

  /** Connects to exactly this address, even if its host name resolves to several. */
  public static Opened open(
      PeerLogin login, InetSocketAddress address, String database, int timeoutMillis)
      throws IOException {
    return open(login, address, database, timeoutMillis, Map.of());
  }

  /** Connects, and adds these properties to the greeting. */
  public static Opened open(
      PeerLogin login,
      InetSocketAddress address,
      String database,
      int timeoutMillis,
      Map<String, String> properties)
      throws IOException {
    String host = address.getHostString();
    int port = address.getPort();
    AdminClient client = new AdminClient(host, port);
    try {
      client.socket.connect(address, Math.min(CONNECT_MILLIS, timeoutMillis));
      client.socket.setTcpNoDelay(true);
      client.timeout(timeoutMillis);
      if (login.sockets() != null) {
        client.stream = login.sockets().createSocket(client.socket, host, port, true);
      }
      client.in = new DataInputStream(client.stream.getInputStream());
      return new Opened(client, client.greet(login, database, properties));
    } catch (SSLHandshakeException e) {
      client.close();
      SSLHandshakeException told = new SSLHandshakeException(CertificateFailure.reason(e));
      told.initCause(e);
      throw told;
    } catch (RefusedException e) {
      client.close();
      String password = login.password() == null ? "" : login.password().text();
      if (!new ScramPassword(password).mayFailByMark(e.failure.sqlState())) {
        throw e;
      }
      Secret unmarked = new Secret(ScramPassword.withoutMark(password));
      return open(login.with(unmarked), address, database, timeoutMillis, properties);
    } catch (IOException | RuntimeException e) {
      client.close();
      throw e;
    }
  }

  private ServerMessage.Welcome greet(PeerLogin login, String database, Map<String, String> further)
      throws IOException {
    Map<String, String> properties = new HashMap<>(further);
    properties.put("driver", LoginOptions.NODE);
    if (!login.databaseId().isEmpty()) {
      properties.put(PeerLogin.DATABASE_ID, login.databaseId());
    }
    ServerMessage answer =
        ask(
            ServerMessage.class,
            new ClientMessage.Hello(
                Frame.OLDEST_VERSION,
                Frame.VERSION,
                database.isEmpty() ? login.database() : database,
                login.user(),
                properties));
    if (!(answer instanceof ServerMessage.Challenge)) {
      return welcome(answer);
    }
    if (login.password() == null) {
      throw new IOException(where + " asks for a password");
    }
    byte[] binding =
        stream instanceof SSLSocket tls
            ? ChannelBinding.of(tls.getSession().getPeerCertificates()[0])
            : null;
    ScramClient scram = new ScramClient(login.password().text(), binding);
    try {
      ServerMessage.Challenge challenge =
          ask(ServerMessage.Challenge.class, new ClientMessage.Login(scram.first()));
      ServerMessage.Welcome welcome =
          welcome(
              ask(ServerMessage.class, new ClientMessage.Login(scram.answer(challenge.text()))));
      if (!scram.isProof(welcome.proof())) {
        throw new IOException(
            where + " does not know the password, and is not a node of this cluster");
      }
      return welcome;
    } catch (ProtocolException e) {
      throw new IOException(where + ": " + e.getMessage(), e);
    }
  }

  private ServerMessage.Welcome welcome(ServerMessage answer) throws IOException {
    if (answer instanceof ServerMessage.Welcome welcome) {
      return welcome;
    }
    throw new IOException(where + " sent an unexpected answer to the greeting: " + answer.type());
  }

  /** Returns the certificate that the node has shown; empty without TLS. */
  public Optional<X509Certificate> certificate() throws IOException {
    return stream instanceof SSLSocket tls
        ? Optional.of((X509Certificate) tls.getSession().getPeerCertificates()[0])
        : Optional.empty();
  }

  /** Sets the timeout for subsequent responses. */
  void timeout(int timeoutMillis) throws IOException {
    socket.setSoTimeout(timeoutMillis);
  }

  /**
   * Sends a request and waits for the response.
   *
   * @throws RefusedException if the node responds with a failure
   * @throws IOException if no response arrives, or the response has an unexpected type
   */
  public <T extends ServerMessage> T ask(Class<T> expected, ClientMessage request)
      throws IOException {
    int id = ++lastRequest;
    WireWriter out = new WireWriter();
    Frame.encode(out, id, request);
    stream.getOutputStream().write(out.buffer(), 0, out.size());
    try {
      while (true) {
        byte[] content = new byte[Frame.checkLength(in.readInt(), Limits.FRAME_BYTES_MAX)];
        in.readFully(content);
        Frame frame = Frame.decodeFromServer(content);
        if (frame.requestId() != id && !(frame.message() instanceof ServerMessage.Failure)) {
          // Skip an unsolicited topology update.
          continue;
        }
        if (frame.message() instanceof ServerMessage.Failure failure) {
          throw new RefusedException(where, failure);
        }
        return expected.cast(frame.message());
      }
    } catch (ProtocolException | ClassCastException e) {
      throw new IOException(where + " sent an invalid answer: " + e.getMessage(), e);
    }
  }

  /** Asks for the values of {@code lockstep status --raw}. */
  public Map<String, String> status() throws IOException {
    return ask(AdminResponse.StatusReport.class, new AdminRequest.GetStatus()).values();
  }

  /** Returns the cluster's recent events, and its load after the given time. */
  public HistoryReport history(long afterMillis) throws IOException {
    return HistoryReport.decode(
        ask(AdminResponse.StatusReport.class, new AdminRequest.GetHistory(afterMillis)).values());
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }

  /** Signals that the node answered a request with a failure. */
  public static final class RefusedException extends IOException {
    private static final long serialVersionUID = 1L;

    private final transient ServerMessage.Failure failure;

    RefusedException(String where, ServerMessage.Failure failure) {
      super(
          where
              + ": "
              + (failure.sqlState().equals(Limits.TLS_REQUIRED)
                  ? "this node speaks TLS only: give --tls-ca, and for a node --tls-cert and"
                      + " --tls-key, too"
                  : failure.message()));
      this.failure = failure;
    }

    public ServerMessage.Failure failure() {
      return failure;
    }
  }
}
