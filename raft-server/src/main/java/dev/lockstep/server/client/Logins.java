package dev.lockstep.server.client;

import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.ClientMessage.Hello;
import dev.lockstep.protocol.ProtocolException;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.scram.ChannelBinding;
import dev.lockstep.protocol.scram.ScramServer;
import dev.lockstep.protocol.scram.ScramVerifier;
import dev.lockstep.server.access.LoginDelays;
import dev.lockstep.server.access.LoginOptions;
import dev.lockstep.server.access.Users;
import dev.lockstep.server.client.ClientService.Greeting;
import dev.lockstep.server.metrics.Measurements;
import dev.lockstep.server.query.Audit;
import dev.lockstep.server.query.Caller;
import dev.lockstep.server.query.Caller.Kind;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.sql.runtime.error.SqlState;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import javax.net.ssl.SSLSession;

/**
 * Authenticates clients and nodes. Thread-safe; does not block.
 *
 * <p>The node catches up with the log before a login, so an acknowledged password change is
 * effective on all nodes. Without a leader it uses its local state.
 *
 * <p>Administrators of the first database may log in to every other. Their names take precedence.
 */
final class Logins {
  private static final Caller ANYBODY = new Caller(Kind.ANYBODY, "");

  /** How long a login waits for a leader that does not answer. */
  private static final long LEADER_MILLIS_MAX = 2_000;

  private static final Failure USERS_UNKNOWN =
      Failures.unavailable("this node does not know any users of the cluster yet");

  private final ServedDatabase database;
  private final Measurements measurements;
  private final LoginOptions options;
  private final LoginDelays ownDelays = new LoginDelays();

  /**
   * Completes a successful login. Takes the client's identity and the SCRAM signature by which the
   * server authenticates itself, and returns the response for the client.
   */
  interface Entrance extends BiFunction<Caller, String, Greeting> {}

  Logins(ServedDatabase database, Measurements measurements, LoginOptions options) {
    this.database = database;
    this.measurements = measurements;
    this.options = options;
  }

  Greeting begin(ClientConnection connection, Hello hello, Entrance entrance) {
    SSLSession tls = connection.tls();
    if (tls != null && options.tls() != null && options.tls().isNode(tls)) {
      return entrance.apply(Caller.NODE, "");
    }
    boolean node = hello.user().equals(LoginOptions.NODE) && options.clusterSecret() != null;
    boolean anybody = !node && !database.loginRequired();
    if (anybody && !options.secretRequired()) {
      return entrance.apply(ANYBODY, "");
    }
    if (!node
        && lacksFirstDatabase()
        && (hello.user().isEmpty() || database.replica().users().isEmpty())) {
      // The cluster may need no password, so let the driver try another node.
      return Greeting.refusal(USERS_UNKNOWN);
    }
    if (!node && !anybody && hello.user().isEmpty()) {
      return refused(
          connection,
          hello,
          SqlState.INVALID_AUTHORIZATION.code(),
          database.clusterHasNoUsers()
              ? "the cluster has no users yet: start a node with --admin-password-file"
              : "a user and a password are needed");
    }
    // Delay the login after wrong passwords, unless this node is private to one process. That
    // process logs in with an unguessable secret, so a delay adds no protection and would only let
    // others slow it down.
    long wait =
        anybody
            ? 0
            : delaysOf(hello.user()).begin(connection.address(), hello.user(), System.nanoTime());
    if (wait > LoginDelays.WAIT_MILLIS_MAX) {
      return refused(
          connection, hello, SqlState.INVALID_AUTHORIZATION.code(), LoginDelays.TOO_MANY_FAILURES);
    }
    Exchange exchange =
        new Exchange(
            connection,
            hello,
            entrance,
            node ? Caller.NODE : anybody ? ANYBODY : new Caller(Kind.USER, hello.user()));
    return new Greeting(
        new ServerMessage.Challenge(
            anybody
                ? ScramVerifier.MECHANISM + "," + ScramVerifier.NODE_SECRET
                : ScramVerifier.MECHANISM),
        null,
        exchange::first,
        node ? after(wait) : CompletableFuture.allOf(after(wait), exchange.catchUp()));
  }

  private boolean lacksFirstDatabase() {
    return !database.isFirst() && database.first().users().isEmpty();
  }

  private boolean isClusterAdministrator(String user) {
    return !database.isFirst() && database.first().isAdministrator(user);
  }

  /** A password that is valid in all databases must not get more guesses with each database. */
  private LoginDelays delaysOf(String user) {
    return database.isFirst() || user.equals(LoginOptions.NODE) || isClusterAdministrator(user)
        ? database.first().loginDelays()
        : ownDelays;
  }

  private static CompletableFuture<Void> after(long millis) {
    return millis == 0
        ? CompletableFuture.completedFuture(null)
        : new CompletableFuture<Void>().completeOnTimeout(null, millis, TimeUnit.MILLISECONDS);
  }

  private Greeting refused(ClientConnection connection, Hello hello, String sqlState, String why) {
    measurements.failed(sqlState);
    Audit.refused(hello.user(), Audit.origin(connection.peer(), database), why);
    return Greeting.refusal(Failures.statement(sqlState, why));
  }

  /** The state of one SCRAM exchange. */
  private final class Exchange {
    private final ClientConnection connection;
    private final Hello hello;
    private final Entrance entrance;

    /** The identity that the client gets if authentication succeeds. */
    private Caller caller;

    private volatile boolean caughtUp;
    private LoginDelays delays;

    private int failuresBefore;
    private String userId;
    private ScramVerifier verifier;
    private ScramServer scram;

    Exchange(ClientConnection connection, Hello hello, Entrance entrance, Caller caller) {
      this.connection = connection;
      this.hello = hello;
      this.entrance = entrance;
      this.caller = caller;
    }

    private boolean isUser() {
      return caller.kind() == Kind.USER || caller.kind() == Kind.CLUSTER_ADMINISTRATOR;
    }

    CompletableFuture<Void> catchUp() {
      CompletableFuture<Void> own =
          new CompletableFuture<Void>()
              .completeOnTimeout(null, LEADER_MILLIS_MAX, TimeUnit.MILLISECONDS);
      database
          .log()
          .readIndex((index, failure) -> {
            caughtUp = failure == null;
            own.complete(null);
          });
      // A stalled first database must not delay the applications of another.
      boolean local =
          database.isFirst()
              || !isUser()
              || (database.replica().users().rightsOf(hello.user()) != null
                  && !isClusterAdministrator(hello.user()));
      return local ? own : CompletableFuture.allOf(own, database.first().catchUp());
    }

    private Users users() {
      return caller.kind() == Kind.CLUSTER_ADMINISTRATOR
          ? database.first().users().orElse(Users.NONE)
          : database.replica().users();
    }

    /** An additional database need not have users, but the first has some if logins are needed. */
    private boolean mayLackUsers() {
      return users().isEmpty() && (database.isFirst() || !caughtUp);
    }

    Greeting first(ClientMessage.Login login) {
      if (caller.kind() == Kind.ANYBODY && database.loginRequired()) {
        // The login began anonymously, but this node has since caught up with the log and found
        // that users exist. The client must reconnect with a user's password.
        return Greeting.refusal(Failures.unavailable("the cluster has users now: log in"));
      }
      if (isUser() && isClusterAdministrator(hello.user())) {
        caller = new Caller(Kind.CLUSTER_ADMINISTRATOR, hello.user());
      }
      delays = delaysOf(hello.user());
      failuresBefore = delays.failures(connection.address(), hello.user());
      SSLSession tls = connection.tls();
      Users known = users();
      userId = known.idOf(hello.user());
      verifier = isUser() ? known.verifierOf(hello.user()) : options.clusterSecret();
      scram =
          new ScramServer(
              verifier, tls == null ? null : ChannelBinding.of(options.tls().ownCertificate(tls)));
      try {
        return new Greeting(
            new ServerMessage.Challenge(scram.challenge(login.text())), null, this::last, null);
      } catch (ProtocolException e) {
        return refused(connection, hello, SqlState.INVALID_AUTHORIZATION.code(), e.getMessage());
      }
    }

    private Greeting last(ClientMessage.Login login) {
      if (delays.hasFailedTooOften(connection.address(), hello.user(), failuresBefore)) {
        return refused(
            connection,
            hello,
            SqlState.INVALID_AUTHORIZATION.code(),
            LoginDelays.TOO_MANY_FAILURES);
      }
      String proof = scram.check(login.text());
      if (proof == null && isUser() && mayLackUsers()) {
        // The password may be correct: this node may not have applied the entries that create users
        // yet.
        return Greeting.refusal(USERS_UNKNOWN);
      }
      if (proof == null) {
        if (caller.kind() != Kind.ANYBODY) {
          delays.failed(connection.address(), hello.user(), System.nanoTime());
        }
        if (isUser() && lacksFirstDatabase()) {
          return Greeting.refusal(USERS_UNKNOWN);
        }
        return refused(
            connection,
            hello,
            SqlState.INVALID_PASSWORD.code(),
            caller.kind() == Kind.ANYBODY
                ? "this node belongs to one process: the password is the secret in its directory"
                : "password authentication failed for user \"" + hello.user() + "\"");
      }
      delays.succeeded(connection.address(), hello.user());
      if (isUser()) {
        Audit.loggedIn(
            hello.user(), Audit.origin(connection.peer(), database), connection.tls() != null);
      }
      return entrance.apply(
          isUser() ? new Caller(caller.kind(), caller.user(), userId, verifier) : caller, proof);
    }
  }
}
