package dev.lockstep.jdbc.link;

import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.ClientMessage.Hello;
import dev.lockstep.protocol.ClientMessage.Login;
import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.Frame;
import dev.lockstep.protocol.History;
import dev.lockstep.protocol.ProtocolException;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Challenge;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.ServerMessage.Welcome;
import dev.lockstep.protocol.ServerPush;
import dev.lockstep.protocol.ServerPush.TopologyChanged;
import dev.lockstep.protocol.Topology;
import dev.lockstep.protocol.scram.ScramClient;
import dev.lockstep.protocol.scram.ScramVerifier;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * A connection to one node that has completed the handshake. While waiting for a response, pings a
 * silent node to detect a network partition. Not thread-safe, except for {@link #close} and {@link
 * #isOpen}.
 */
public final class Link implements Closeable {
  /** How long a node may be silent before it is pinged. */
  private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /**
   * The ping interval, after the first ping, while a long-polling query (WAIT clause) blocks on the
   * node. The interval is longer than usual because a node may have thousands of blocked queries.
   * Answering their pings is the only work that they cause.
   */
  private static final long WAITING_SILENCE_NANOS = TimeUnit.SECONDS.toNanos(4);

  /** How long a node has to answer a ping. */
  private static final long SIGN_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** How often a waiting thread looks for an interrupt, which a socket does not notice. */
  private static final int INTERRUPT_CHECK_MILLIS = 250;

  private final NodeAddress address;
  private final FrameSocket socket;
  private final Consumer<Topology> topologyListener;
  private Welcome welcome;
  private ServerPush.FeedMoved feedMoved;
  private int lastRequestId;
  private volatile boolean open = true;

  /** Whether the node enforces foreign keys for statements sent over this connection. */
  private boolean foreignKeys = true;

  /**
   * Connects, performs the handshake, and logs in if the node requires it.
   *
   * @param tls the TLS settings, or null for plaintext
   * @param topologyListener receives the topologies that the node reports
   * @throws HandshakeRefusedException if the node rejects this client
   */
  Link(
      NodeAddress address,
      Hello hello,
      Credentials credentials,
      TlsClient tls,
      int timeoutMillis,
      boolean keepAlive,
      Consumer<Topology> topologyListener)
      throws IOException {
    this.address = address;
    this.topologyListener = topologyListener;
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
    this.socket = new FrameSocket(address, timeoutMillis, keepAlive, tls);
    try {
      ServerMessage answer = call(hello, timeoutMillis, deadline);
      ScramClient login = null;
      if (answer instanceof Challenge challenge) {
        List<String> offer = List.of(challenge.text().split(","));
        login = new ScramClient(credentials.askedFor(offer), socket.channelBinding());
        answer = logIn(offer, login, timeoutMillis, deadline);
      }
      if (answer instanceof Failure failure) {
        topologyListener.accept(failure.topology());
        throw new HandshakeRefusedException(address, failure);
      }
      if (!(answer instanceof Welcome greeting)) {
        throw new IOException(
            address + " sent an unexpected answer to the greeting: " + answer.type());
      }
      if (login != null && !login.isProof(greeting.proof())) {
        throw refusal(
            DriverSqlState.INVALID_AUTHORIZATION.code(),
            "the server does not know the password, so it is not a node of this cluster");
      }
      if (greeting.version() < hello.versionMin() || greeting.version() > hello.versionMax()) {
        throw new HandshakeRefusedException(
            address,
            new Failure(
                FailureKind.PROTOCOL,
                DriverSqlState.PROTOCOL_VIOLATION.code(),
                "Lockstep "
                    + greeting.productVersion()
                    + " answers in version "
                    + greeting.version()
                    + " of the protocol, which this driver does not speak: use a newer driver"));
      }
      welcome = greeting;
    } catch (EOFException e) {
      close();
      throw new IOException(
          address
              + " closed the connection without an answer. Is this the port for clients, and"
              + " has the node joined its cluster?",
          e);
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    }
  }

  private ServerMessage logIn(
      List<String> offer, ScramClient login, int timeoutMillis, long deadline) throws IOException {
    if (!offer.contains(ScramVerifier.MECHANISM)) {
      throw refusal(
          DriverSqlState.INVALID_AUTHORIZATION.code(),
          "the node asks for a login that this driver does not support: "
              + String.join(",", offer));
    }
    ServerMessage answer = call(new Login(login.first()), timeoutMillis, deadline);
    if (!(answer instanceof Challenge challenge)) {
      return answer;
    }
    try {
      return call(new Login(login.answer(challenge.text())), timeoutMillis, deadline);
    } catch (ProtocolException e) {
      throw refusal(
          DriverSqlState.INVALID_AUTHORIZATION.code(), "the login failed: " + e.getMessage());
    }
  }

  private HandshakeRefusedException refusal(String sqlState, String why) {
    return new HandshakeRefusedException(
        address, new Failure(FailureKind.STATEMENT, sqlState, why));
  }

  public NodeAddress address() {
    return address;
  }

  public Welcome welcome() {
    return welcome;
  }

  /** Returns a node's history, or that of its cluster's id if it names none. */
  static History historyOf(Welcome welcome) {
    if (welcome.history() != null) {
      return welcome.history();
    }
    // The id follows the cluster's name, in parentheses.
    return History.of(welcome.clusterId().replaceFirst(".*\\((.*)\\)$", "$1"));
  }

  /**
   * Returns and clears the latest notification that the client's change feed has advanced. Returns
   * null if the node has sent none since the last call.
   */
  ServerPush.FeedMoved takeFeedMoved() {
    ServerPush.FeedMoved moved = feedMoved;
    feedMoved = null;
    return moved;
  }

  public boolean isOpen() {
    return open;
  }

  public boolean foreignKeys() {
    return foreignKeys;
  }

  /** Records that the node has accepted these settings. */
  public void configured(ClientMessage.Configure settings) {
    foreignKeys = settings.foreignKeys();
  }

  /** Returns whether the node reported itself as the leader in the handshake. */
  boolean isGreetedByLeader() {
    return !welcome.nodeId().isEmpty() && welcome.nodeId().equals(welcome.topology().leader());
  }

  /**
   * Sends a request and waits for its response.
   *
   * @param silenceMillisMax the application's network timeout, or 0 for none
   * @param deadline the {@link System#nanoTime} by which the response must arrive, or 0 for none
   * @throws NetworkTimeoutException if the network timeout expires
   * @throws IOException if the node is gone or the deadline passes; the caller must close the link
   */
  public ServerMessage call(ClientMessage message, int silenceMillisMax, long deadline)
      throws IOException {
    return call(message, silenceMillisMax, deadline, () -> false, () -> {});
  }

  /**
   * Like {@link #call(ClientMessage, int, long)}, but pings the node less often during a long poll.
   *
   * @param waits tells whether the request is a query with a WAIT clause
   * @param cancel cancels such a query; it is called while the thread is interrupted
   */
  ServerMessage call(
      ClientMessage message,
      int silenceMillisMax,
      long deadline,
      BooleanSupplier waits,
      Runnable cancel)
      throws IOException {
    int id = send(message);
    long silenceNanos = SILENCE_NANOS;
    long sent = System.nanoTime();
    long heard = sent;
    long asked = 0;
    while (true) {
      Frame frame =
          socket.receive(
              Math.min(
                  INTERRUPT_CHECK_MILLIS,
                  waitMillis(sent, heard + silenceNanos, asked, silenceMillisMax, deadline)));
      long now = System.nanoTime();
      if (frame != null) {
        heard = now;
        asked = 0;
        if (frame.requestId() == id) {
          return (ServerMessage) frame.message();
        }
        receiveUnasked(frame);
      } else if (deadline != 0 && now - deadline >= 0) {
        throw new IOException(address + " did not answer in time");
      } else if (silenceMillisMax > 0
          && now - sent >= TimeUnit.MILLISECONDS.toNanos(silenceMillisMax)) {
        throw new NetworkTimeoutException(
            address + " did not answer in " + silenceMillisMax + " ms");
      } else if (asked == 0 && now - heard >= silenceNanos && welcome != null) {
        send(new ClientMessage.Ping());
        asked = now;
        silenceNanos = waits.getAsBoolean() ? WAITING_SILENCE_NANOS : SILENCE_NANOS;
      } else if (asked != 0 && now - asked >= SIGN_NANOS) {
        throw new IOException(address + " does not respond");
      } else if (Thread.currentThread().isInterrupted() && waits.getAsBoolean()) {
        cancel.run();
      }
    }
  }

  /** Sends a request without waiting for the response, and returns the request id. */
  public int send(ClientMessage message) throws IOException {
    lastRequestId = lastRequestId == Integer.MAX_VALUE ? 1 : lastRequestId + 1;
    socket.send(lastRequestId, message);
    return lastRequestId;
  }

  private void receiveUnasked(Frame frame) throws IOException {
    if (frame.message() instanceof TopologyChanged changed) {
      topologyListener.accept(changed.topology());
    } else if (frame.message() instanceof ServerPush.FeedMoved moved) {
      feedMoved = moved;
    } else if (frame.requestId() == Frame.UNASKED) {
      String reason =
          frame.message() instanceof Failure failure
              ? failure.message()
              : frame.message().type().toString();
      throw new IOException(address + " ended the connection: " + reason);
    }
    // Ignore any other frame. It is a response that no caller is waiting for, such as the response
    // to a ping.
  }

  private static int waitMillis(
      long sent, long nextPing, long asked, int silenceMillisMax, long deadline) {
    long until = asked == 0 ? nextPing : asked + SIGN_NANOS;
    if (silenceMillisMax > 0) {
      until = earlier(until, sent + TimeUnit.MILLISECONDS.toNanos(silenceMillisMax));
    }
    if (deadline != 0) {
      until = earlier(until, deadline);
    }
    // Round up, since waking slightly too early would only cause another wait.
    return (int) Math.max(1, TimeUnit.NANOSECONDS.toMillis(until - System.nanoTime()) + 1);
  }

  private static long earlier(long a, long b) {
    return a - b < 0 ? a : b;
  }

  @Override
  public void close() {
    open = false;
    socket.close();
  }
}
