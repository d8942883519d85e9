package dev.lockstep.jdbc.link;

import dev.lockstep.jdbc.error.DriverLog;
import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Welcome;
import dev.lockstep.protocol.ServerPush;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.logging.Level;

/**
 * The socket connections ("links") that serve one JDBC connection: one to the leader, and one for
 * reads that other nodes may serve. Both are opened on demand and reopened when lost. Any thread
 * may call {@link #abort}, {@link #cancel} and the getters; the other methods require the client's
 * lock.
 */
public final class Links {
  private final ClientOptions options;
  private final Cluster cluster;
  private final NodeFinder finder;

  /** The connection to the leader; may be null or closed. */
  private volatile Link leader;

  /** The connection to the node that serves reads; may be null or closed. */
  private volatile Link reader;

  /** The request that is awaiting its response, or null. */
  private volatile PendingRequest pending;

  private volatile boolean aborted;
  private volatile Welcome welcome;
  private volatile int socketTimeoutMillis;
  private volatile Consumer<ServerPush.FeedMoved> feedListener = moved -> {};

  public Links(ClientOptions options, Cluster cluster) {
    this.options = options;
    this.cluster = cluster;
    this.finder = new NodeFinder(cluster, options);
    this.socketTimeoutMillis = options.socketTimeoutMillis();
  }

  public Cluster cluster() {
    return cluster;
  }

  /** Returns the handshake response of the most recently connected node. */
  public Welcome welcome() {
    return welcome;
  }

  public int socketTimeoutMillis() {
    return socketTimeoutMillis;
  }

  public void setSocketTimeoutMillis(int millis) {
    socketTimeoutMillis = millis;
  }

  public void onFeedMoved(Consumer<ServerPush.FeedMoved> listener) {
    feedListener = listener;
  }

  public boolean isAborted() {
    return aborted;
  }

  /**
   * Opens the initial connection to the cluster, and throws if that does not succeed within the
   * login timeout.
   */
  public void establish() throws SQLException, InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(options.loginTimeoutMillis());
    Optional<Link> link =
        options.readTarget() == ReadTarget.PRIMARY
            ? finder.openLeader(deadline, false, this::isAborted)
            : finder.openFirst(deadline);
    if (link.isEmpty()) {
      throw finder.noneFound();
    }
    if (link.get().isGreetedByLeader()) {
      leader = kept(link.get());
    } else {
      reader = kept(link.get());
    }
  }

  /** Accepts only nodes that name the same kind of database as the latest one, from now on. */
  public void keepKind(boolean needsLocalTimes) {
    finder.requireKind(welcome.standardMode(), needsLocalTimes);
  }

  /** Returns why the nodes do not serve yet, if that is what the latest search has met. */
  public Optional<IOException> notServing() {
    return finder.notServing();
  }

  /** Whether the database has left the kind that this connection was opened for. */
  public boolean isSwitched() {
    return finder.isSwitched();
  }

  /** Returns the connection to the leader if it is open, otherwise null. */
  public Link leaderIfOpen() {
    Link link = leader;
    return link != null && link.isOpen() ? link : null;
  }

  /**
   * Returns the open connection to the leader, or else searches for the leader and connects to it.
   * Returns empty if no leader is found before the deadline.
   *
   * @param unwanted returns true when the caller wants to cancel the search
   */
  public Optional<Link> toLeader(long deadline, BooleanSupplier unwanted)
      throws SQLException, InterruptedException {
    cluster.checkNotDropped();
    Link open = leaderIfOpen();
    if (open != null) {
      return Optional.of(open);
    }
    Optional<Link> opened =
        finder.openLeader(deadline, true, () -> aborted || unwanted.getAsBoolean());
    if (opened.isPresent()) {
      leader = kept(opened.get());
    }
    return opened;
  }

  /**
   * Opens a second connection to the leader without a login, for renewing sessions. Returns empty
   * unless this client is connected to the leader. Any thread may call this method.
   */
  public Optional<Link> openBesideLeader(long deadline) {
    Link open = leaderIfOpen();
    return open == null ? Optional.empty() : finder.openBesideLeader(open, deadline);
  }

  /** Like {@link #toLeader}, but returns a connection to any node that may serve a read. */
  public Optional<Link> toReader(long deadline, BooleanSupplier unwanted)
      throws SQLException, InterruptedException {
    cluster.checkNotDropped();
    Link open = reader;
    if (open != null && open.isOpen()) {
      return Optional.of(open);
    }
    Optional<Link> opened =
        options.readTarget() == ReadTarget.ANY
            ? finder.openAny(deadline, true)
            : finder.openFollower(deadline);
    if (opened.isPresent()) {
      reader = kept(opened.get());
      return opened;
    }
    return toLeader(deadline, unwanted);
  }

  /** Sends a request and waits for its answer; see {@link Link#call}. */
  public ServerMessage call(Link link, ClientMessage message, long deadline) throws IOException {
    return call(link, message, deadline, () -> false);
  }

  public ServerMessage call(Link link, ClientMessage message, long deadline, BooleanSupplier waits)
      throws IOException {
    if (cluster.isDropped()) {
      // The node may not know yet, and would acknowledge a write that nobody else will see.
      throw new IOException(link.address() + " has a history that has ended");
    }
    PendingRequest request = new PendingRequest(link);
    pending = request;
    try {
      return link.call(message, socketTimeoutMillis, deadline, waits, this::cancelAfterInterrupt);
    } finally {
      pending = null;
      request.end();
      ServerPush.FeedMoved moved = link.takeFeedMoved();
      if (moved != null) {
        feedListener.accept(moved);
      }
    }
  }

  /** Closes the connection to a node that is not the leader or cannot serve the database. */
  public void leave(Link link) {
    cluster.notLeading(link.address());
    link.close();
  }

  /** Closes the connection to a node after an I/O or protocol error. */
  public void lost(Link link) {
    if (!aborted) {
      cluster.notLeading(link.address());
    }
    link.close();
  }

  /**
   * Cancels the running request, if any, by sending Cancel over a second connection to the same
   * node.
   */
  public void cancel() throws SQLException {
    PendingRequest request = pending;
    if (request == null) {
      return;
    }
    long deadline =
        System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(options.connectTimeoutMillis());
    try (Link side = finder.openBeside(request.link(), deadline)) {
      request.cancel(side, deadline);
    } catch (IOException e) {
      throw DriverSqlState.CANCELED.exception("the statement could not be cancelled", e);
    }
  }

  private void cancelAfterInterrupt() {
    try {
      cancel();
    } catch (SQLException e) {
      DriverLog.LOGGER.log(Level.FINE, "an interrupted query was not cancelled", e);
    }
  }

  /** Closes all node connections permanently. Idempotent. */
  public void abort() {
    aborted = true;
    close(leader);
    close(reader);
  }

  private Link kept(Link link) {
    welcome = link.welcome();
    if (aborted) {
      // Another thread called abort() while this socket was being opened.
      link.close();
    }
    return link;
  }

  private static void close(Link link) {
    if (link != null) {
      link.close();
    }
  }
}
