package dev.lockstep.jdbc.link;

import dev.lockstep.jdbc.error.DriverLog;
import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.protocol.ClientMessage.Hello;
import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.Frame;
import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.ServerMessage.Welcome;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import javax.net.ssl.SSLException;

/**
 * Connects to the leader, or to a node that may serve a read. Only one of a cluster's JDBC
 * connections searches for the leader at a time, while the others wait. Not thread-safe.
 */
public final class NodeFinder {
  private static final long PAUSE_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(20);
  private static final long PAUSE_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(100);

  /**
   * The timeout for connecting to the presumed leader. A paused process accepts connections but
   * never responds, and must not delay the search among the other nodes.
   */
  private static final long EXPECTED_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);

  private final Cluster cluster;
  private final ClientOptions options;

  /** The most recent "too many connections" error from a node, or null. */
  private volatile HandshakeRefusedException full;

  /** Why a node does not serve yet, unless a node has welcomed this client since; or null. */
  private volatile HandshakeRefusedException notServing;

  /** Whether any node has answered a greeting, if only with a refusal. */
  private volatile boolean wasAnswered;

  /** Why this client was last sent on or has passed a node over, in parentheses; or empty. */
  private volatile String redirection = "";

  /** Whether the database must be of PostgreSQL's kind or of SQLite's; null if either will do. */
  private volatile Boolean requiresStandardMode;

  private volatile boolean requiresLocalTimes;

  private volatile boolean isSwitched;

  /** The value of {@link Hello#BESIDE}, or null. */
  private final String beside;

  public NodeFinder(Cluster cluster, ClientOptions options) {
    this(cluster, options, null);
  }

  private NodeFinder(Cluster cluster, ClientOptions options, String beside) {
    this.beside = beside;
    this.cluster = cluster;
    this.options = options;
  }

  void requireKind(boolean isStandardMode, boolean needsLocalTimes) {
    requiresLocalTimes = needsLocalTimes;
    requiresStandardMode = isStandardMode;
  }

  boolean isSwitched() {
    return isSwitched;
  }

  private Hello hello() {
    Map<String, String> properties = new LinkedHashMap<>(options.properties());
    if (!cluster.id().isEmpty()) {
      properties.put(Hello.KNOWN_CLUSTER, cluster.id());
    }
    if (beside != null) {
      properties.put(Hello.BESIDE, beside);
    }
    return new Hello(
        Frame.OLDEST_VERSION, Frame.VERSION, options.database(), options.user(), properties);
  }

  /**
   * Finds the leader and connects to it.
   *
   * @param deadline the {@link System#nanoTime} at which the search ends
   * @param patient whether to keep searching while no node is reachable
   * @param unwanted polled during the search, which stops early if it returns true
   * @return the link, or empty if the search timed out or was stopped
   * @throws SQLException if the nodes reject this client, or none is reachable and {@code patient}
   *     is false
   */
  public Optional<Link> openLeader(long deadline, boolean patient, BooleanSupplier unwanted)
      throws SQLException, InterruptedException {
    long pause = PAUSE_NANOS_MIN;
    while (true) {
      cluster.checkNotDropped();
      Optional<Link> link = openExpectedLeader(deadline);
      if (link.isEmpty()) {
        link = searchLeader(deadline, patient);
      }
      link = usable(link);
      if (link.isPresent() || unwanted.getAsBoolean() || deadline - System.nanoTime() <= 0) {
        return link;
      }
      cluster.awaitTopologyChange(Math.min(pause, Math.max(0, deadline - System.nanoTime())));
      pause = Math.min(PAUSE_NANOS_MAX, pause * 2);
    }
  }

  /** Returns the link if it has the cluster's history, and closes it otherwise. */
  private Optional<Link> usable(Optional<Link> link) throws SQLException {
    boolean usable = false;
    try {
      usable = link.isPresent() && cluster.use(link.get().address(), link.get().welcome());
      return usable ? link : Optional.empty();
    } finally {
      if (!usable) {
        link.ifPresent(Link::close);
      }
    }
  }

  /** Connects to a follower. Returns empty if no follower is reachable. */
  Optional<Link> openFollower(long deadline) throws SQLException {
    List<NodeAddress> followers = cluster.followers();
    if (options.spread()) {
      Collections.shuffle(followers);
    }
    for (NodeAddress address : followers) {
      try {
        return Optional.of(open(address, deadline));
      } catch (HandshakeRefusedException e) {
        throwIfFinal(e, false);
      } catch (IOException e) {
        DriverLog.fine("follower cannot be reached", e);
      }
    }
    return Optional.empty();
  }

  /**
   * Connects to whichever node responds first.
   *
   * @param patient whether to return empty instead of throwing if no node is reachable
   * @return the link, or empty if no node was reached in time
   * @throws SQLException if the nodes reject this client, or none is reachable and {@code patient}
   *     is false
   */
  Optional<Link> openAny(long deadline, boolean patient) throws SQLException, InterruptedException {
    return openAny(cluster.candidates(), deadline, patient);
  }

  /** Like {@link #openAny}, for a new connection: waits while the nodes do not serve yet. */
  Optional<Link> openFirst(long deadline) throws SQLException, InterruptedException {
    Optional<Link> link = openAny(deadline, false);
    while (link.isEmpty() && notServing != null && deadline - System.nanoTime() > PAUSE_NANOS_MAX) {
      cluster.awaitTopologyChange(PAUSE_NANOS_MAX);
      link = openAny(deadline, false);
    }
    return link;
  }

  private Optional<Link> openAny(List<NodeAddress> candidates, long deadline, boolean patient)
      throws SQLException, InterruptedException {
    ProbeRound round =
        new ProbeRound(address -> open(address, deadline), link -> true, cluster::isDoubtful);
    Optional<Link> link = round.run(candidates, deadline);
    Map<NodeAddress, IOException> failures = round.failures();
    if (link.isEmpty()) {
      throwIfFinal(failures.values(), true);
      if (!patient) {
        throwIfUnknown(round);
      }
      boolean mustWait =
          failures.keySet().containsAll(cluster.allNodes())
              && failures.values().stream().anyMatch(NodeFinder::isNotServing);
      if (!patient && failures.keySet().containsAll(candidates) && !mustWait) {
        return openAny(allNodesAfter(failures, deadline), deadline, false);
      }
      return link;
    }
    Optional<Link> usable = usable(link);
    return usable.isPresent() ? usable : openAny(deadline, patient);
  }

  /**
   * Returns the exception to throw when the login timeout expires before a suitable node is found.
   */
  SQLException noneFound() {
    HandshakeRefusedException refusal = full != null ? full : notServing;
    return refusal != null
        ? exception(refusal)
        : DriverSqlState.CONNECTION_NOT_ESTABLISHED.exception(
            "no leader was found in " + options.loginTimeoutMillis() + " ms" + redirection);
  }

  Optional<IOException> notServing() {
    return Optional.ofNullable(notServing);
  }

  /**
   * Opens a second connection to the node of {@code owner}, which can cancel requests and renew
   * sessions. It needs no login, which would fail if the password has changed.
   */
  Link openBeside(Link owner, long deadline) throws IOException {
    return new NodeFinder(cluster, options, owner.welcome().connectionKey())
        .open(owner.address(), deadline);
  }

  /** Like {@link #openBeside}, if {@code owner} leads to the presumed leader, and that answers. */
  Optional<Link> openBesideLeader(Link owner, long deadline) {
    if (!cluster.leader().equals(Optional.of(owner.address()))) {
      return Optional.empty();
    }
    try {
      return Optional.of(openBeside(owner, expectedBy(deadline)));
    } catch (IOException e) {
      cluster.notLeading(owner.address());
      return Optional.empty();
    }
  }

  private static long expectedBy(long deadline) {
    long expectedBy = System.nanoTime() + EXPECTED_NANOS_MAX;
    return expectedBy - deadline < 0 ? expectedBy : deadline;
  }

  /** Connects to the given node. */
  Link open(NodeAddress address, long deadline) throws IOException {
    long left = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
    int timeoutMillis = (int) Math.max(1, Math.min(options.connectTimeoutMillis(), left));
    Link link;
    try {
      link = connect(address, timeoutMillis);
    } catch (IOException e) {
      DriverLog.fine("cannot connect to " + address, e);
      cluster.notGreeted(address);
      if (e instanceof HandshakeRefusedException) {
        wasAnswered = true;
      }
      if (e instanceof HandshakeRefusedException refused
          && refused.failure().sqlState().equals(DriverSqlState.TOO_MANY_CONNECTIONS.code())) {
        full = refused;
      } else if (e instanceof HandshakeRefusedException refused && isNotServing(refused)) {
        notServing = refused;
      }
      if (Redirects.isDropped(e)) {
        cluster.dropped(e.getMessage());
      } else if (Redirects.targets(e).isEmpty()) {
        cluster.unreachable(address);
      } else {
        redirection = " (" + e.getMessage() + ")";
      }
      throw e;
    }
    wasAnswered = true;
    try {
      cluster.greeted(address, link.welcome());
    } catch (IOException e) {
      link.close();
      cluster.unreachable(address);
      redirection = " (" + e.getMessage() + ")";
      throw e;
    }
    notServing = null;
    checkKind(link);
    return link;
  }

  /**
   * Closes a link to a node whose database would read the connection's SQL and values differently.
   * A switch only ever leads from SQLite's kind to PostgreSQL's.
   */
  private void checkKind(Link link) throws IOException {
    Boolean required = requiresStandardMode;
    if (required != null && required != link.welcome().standardMode()) {
      link.close();
      throw required
          ? new IOException(link.address() + " has not applied the switch of sql_mode yet")
          : switched(link, "the database was switched to PostgreSQL's kind");
    } else if (requiresLocalTimes
        && "utc".equals(link.welcome().settings().get(Welcome.TIMESTAMPS))) {
      link.close();
      throw switched(link, "the database may now hold timestamps in UTC");
    }
  }

  private HandshakeRefusedException switched(Link link, String change) {
    isSwitched = true;
    return new HandshakeRefusedException(
        link.address(),
        new Failure(
            FailureKind.STATEMENT,
            DriverSqlState.ADMIN_SHUTDOWN.code(),
            change + ": open a new connection"));
  }

  private Link connect(NodeAddress address, int timeoutMillis) throws IOException {
    TlsClient tls = options.credentials().tls();
    if (tls.isRequired()) {
      return connect(address, tls, timeoutMillis);
    }
    if (tls.isAllowed() && cluster.speaksTls()) {
      try {
        return connect(address, tls, timeoutMillis);
      } catch (IOException e) {
        if (!(e.getCause() instanceof SSLException)) {
          throw e;
        }
        DriverLog.fine("a node that spoke TLS before may speak plain text now", e);
      }
    }
    try {
      Link link = connect(address, null, timeoutMillis);
      cluster.speaksTls(false);
      return link;
    } catch (HandshakeRefusedException e) {
      if (!tls.isAllowed() || !e.failure().sqlState().equals(Limits.TLS_REQUIRED)) {
        throw e;
      }
      Link link = connect(address, tls, timeoutMillis);
      cluster.speaksTls(true);
      return link;
    }
  }

  private Link connect(NodeAddress address, TlsClient tls, int timeoutMillis) throws IOException {
    Credentials given = options.credentials();
    try {
      return connect(address, tls, given, timeoutMillis);
    } catch (HandshakeRefusedException e) {
      if (given.password() == null || !given.password().mayFailByMark(e.failure().sqlState())) {
        throw e;
      }
      return connect(address, tls, given.with(given.password().withoutMark()), timeoutMillis);
    }
  }

  private Link connect(
      NodeAddress address, TlsClient tls, Credentials credentials, int timeoutMillis)
      throws IOException {
    return new Link(
        address, hello(), credentials, tls, timeoutMillis, options.keepAlive(), cluster::observe);
  }

  private Optional<Link> openExpectedLeader(long deadline) throws SQLException {
    Optional<NodeAddress> expected = cluster.leader();
    if (expected.isEmpty() || cluster.isDoubtful()) {
      return Optional.empty();
    }
    try {
      Link link = open(expected.get(), expectedBy(deadline));
      if (leads(link)) {
        return Optional.of(link);
      }
      link.close();
    } catch (HandshakeRefusedException e) {
      throwIfFinal(e, true);
    } catch (IOException e) {
      DriverLog.fine("the leader cannot be reached", e);
    }
    cluster.notLeading(expected.get());
    return Optional.empty();
  }

  private Optional<Link> searchLeader(long deadline, boolean patient)
      throws SQLException, InterruptedException {
    ReentrantLock search = cluster.search();
    if (!search.tryLock()) {
      // Another thread is searching, so wait for it to update the topology.
      cluster.awaitTopologyChange(
          Math.min(PAUSE_NANOS_MAX, Math.max(0, deadline - System.nanoTime())));
      return Optional.empty();
    }
    try {
      return searchLeader(cluster.candidates(), deadline, patient);
    } finally {
      search.unlock();
    }
  }

  private Optional<Link> searchLeader(List<NodeAddress> candidates, long deadline, boolean patient)
      throws SQLException, InterruptedException {
    ProbeRound round =
        new ProbeRound(address -> open(address, deadline), this::leads, cluster::isDoubtful);
    Optional<Link> link = round.run(candidates, deadline);
    Map<NodeAddress, IOException> failures = round.failures();
    if (link.isEmpty()) {
      if (round.wasWelcomed()) {
        cluster.heardAll();
      }
      boolean allFailed = !round.wasWelcomed() && failures.keySet().containsAll(candidates);
      throwIfFinal(failures.values(), allFailed);
      if (!patient) {
        throwIfUnknown(round);
      }
      if (!patient && allFailed && !mayPass(failures.values())) {
        return searchLeader(allNodesAfter(failures, deadline), deadline, false);
      }
    }
    return link;
  }

  /**
   * Returns the nodes for one more round, after all candidates have failed. The candidates lack the
   * nodes that were recently unreachable, and one of those may be well again.
   *
   * @throws SQLException if every known node has failed
   */
  private List<NodeAddress> allNodesAfter(Map<NodeAddress, IOException> failures, long deadline)
      throws SQLException {
    List<NodeAddress> all = cluster.allNodes();
    if (failures.keySet().containsAll(all)) {
      throw allFailed(failures.values(), deadline);
    }
    return all;
  }

  /**
   * Returns the exception for a round in which every node has failed. If the deadline has cut that
   * round short, an earlier answer says more.
   */
  SQLException allFailed(Collection<IOException> failures, long deadline) {
    // The timeout of an attempt is rounded down to milliseconds.
    boolean isCutShort =
        deadline - System.nanoTime() < TimeUnit.MILLISECONDS.toNanos(1)
            && failures.stream().noneMatch(HandshakeRefusedException.class::isInstance);
    return isCutShort && wasAnswered ? noneFound() : notEstablished(failures);
  }

  /**
   * Returns whether the failure to connect to any node may be temporary, so that the search should
   * continue. That is assumed if a node has answered that it does not serve yet, as while it joins
   * or applies its database's founding, or has named others to try.
   */
  static boolean mayPass(Collection<IOException> failures) {
    return failures.stream()
        .anyMatch(failure -> isNotServing(failure) || !Redirects.targets(failure).isEmpty());
  }

  private static boolean isNotServing(IOException failure) {
    return failure instanceof HandshakeRefusedException refused
        && refused.failure().sqlState().equals(DriverSqlState.CANNOT_CONNECT_NOW.code());
  }

  /** Throws if a node is certain that the database does not exist, and none has served it. */
  private static void throwIfUnknown(ProbeRound round) throws SQLException {
    for (IOException failure : round.failures().values()) {
      if (Redirects.isUnknownName(failure) && !round.wasWelcomed()) {
        throw exception((HandshakeRefusedException) failure);
      }
    }
  }

  private boolean leads(Link link) {
    return link.isGreetedByLeader() && !cluster.isDeposed(link.welcome().topology());
  }

  private static SQLException notEstablished(Iterable<IOException> failures) {
    List<IOException> all = new ArrayList<>();
    failures.forEach(all::add);
    for (IOException failure : all) {
      if (failure instanceof HandshakeRefusedException refused) {
        return exception(refused);
      }
    }
    String reasons =
        all.stream().map(NodeFinder::reason).distinct().collect(Collectors.joining("; "));
    SQLException exception =
        DriverSqlState.CONNECTION_NOT_ESTABLISHED.exception(
            "no node of the cluster can be reached: " + reasons, all.get(0));
    all.stream().skip(1).forEach(exception::addSuppressed);
    return exception;
  }

  private static String reason(IOException failure) {
    return failure.getMessage() == null ? failure.toString() : failure.getMessage();
  }

  private static void throwIfFinal(Iterable<IOException> failures, boolean last)
      throws SQLException {
    for (IOException failure : failures) {
      if (failure instanceof HandshakeRefusedException refused) {
        throwIfFinal(refused, last);
      }
    }
  }

  /**
   * Throws if a node rejected the handshake for a reason that applies to every node, such as an
   * unknown user.
   *
   * @param last whether no other node is left to try. A protocol error is thrown only in that case,
   *     because during a rolling upgrade another node may support this client's version
   */
  private static void throwIfFinal(HandshakeRefusedException refused, boolean last)
      throws SQLException {
    FailureKind kind = refused.failure().kind();
    if (kind == FailureKind.STATEMENT || (last && kind == FailureKind.PROTOCOL)) {
      throw exception(refused);
    }
  }

  private static SQLException exception(HandshakeRefusedException refused) {
    return DriverSqlState.exception(
        refused.failure().sqlState(),
        refused.failure().vendorCode(),
        refused.getMessage(),
        refused);
  }
}
