package dev.lockstep.web.server;

import dev.lockstep.server.node.PeerLogin;
import dev.lockstep.sql.runtime.error.SqlState;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.net.InetSocketAddress;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * The login state of one user name and password in one database. All requests with these
 * credentials share one instance, which serves as the key for their resources, such as pooled
 * connections. Thread-safe.
 */
public final class Account {
  private final UserPassword credentials;

  /** The database as the first request named it; empty for the first database. */
  private final String requested;

  private final ClusterAddress cluster;
  private final LoginQueue logins;

  /**
   * The reference count of this account. Each running request, browser login token and download
   * ticket holds one reference. A referenced account does not expire.
   */
  private final AtomicInteger references = new AtomicInteger();

  /** The result of the last successful login; null until the cluster has accepted the password. */
  private volatile ClusterAddress.LoginResult login;

  private volatile long loginNanoTime;
  private volatile boolean loginDue = true;
  private volatile long usedNanoTime = System.nanoTime();

  /** The error that invalidated this account; null while the account is valid. */
  private volatile HttpException refusal;

  Account(UserPassword credentials, String requested, ClusterAddress cluster, LoginQueue logins) {
    this.requested = requested;
    this.credentials = credentials;
    this.cluster = cluster;
    this.logins = logins;
  }

  /** Returns the user name, or an empty string if the cluster has no users. */
  public String user() {
    return login.hasUsers() ? credentials.user() : "";
  }

  public String database() {
    return login.database();
  }

  public boolean isOfFirstDatabase() {
    return login.first();
  }

  /** Whether a request for this database may use the account. An empty name means the first. */
  boolean isOf(String database) {
    return database.isEmpty() ? isOfFirstDatabase() : database.equals(database());
  }

  /** Returns the known nodes. Not all of them need have the database. */
  public List<InetSocketAddress> nodes() {
    return isKnown()
        ? Stream.concat(cluster.nodes().stream(), login.members().stream()).distinct().toList()
        : cluster.nodes();
  }

  /** Returns the credentials for administrative requests about the database as this user. */
  public PeerLogin peerLogin() {
    return cluster.peerLogin(credentials).in(requested);
  }

  UserPassword credentials() {
    return credentials;
  }

  /** Opens a connection as this user, which the caller must close. */
  public Connection connect() throws SQLException {
    return connect(SessionOptions.DEFAULT);
  }

  public Connection connect(SessionOptions options) throws SQLException {
    try (LoginQueue.Permit permit =
        logins.enter(cluster.throttledName(credentials, requested), true)) {
      return cluster.connect(credentials, database(), nodes(), options);
    } catch (HttpException e) {
      throw new SQLException(e.getMessage(), SqlState.UNABLE_TO_CONNECT.code(), e);
    } catch (SQLException e) {
      requireLogin();
      throw e;
    }
  }

  /**
   * Whether the account is still usable. It becomes permanently invalid when the cluster rejects
   * the password or the account expires.
   */
  public boolean isValid() {
    return refusal == null;
  }

  /** Makes the next request check the password again. */
  public void requireLogin() {
    loginDue = true;
  }

  String claimedUser() {
    return credentials.user();
  }

  /** Whether the cluster has ever accepted the password. */
  boolean isKnown() {
    return login != null;
  }

  /**
   * Checks the password with the cluster, unless it was checked within {@code lifetime}. Concurrent
   * requests share one check.
   */
  void verify(Duration lifetime) throws HttpException {
    long now = System.nanoTime();
    usedNanoTime = now;
    if (needsLogin(now, lifetime)) {
      synchronized (this) {
        if (needsLogin(now, lifetime)) {
          logIn();
        }
      }
    }
    if (refusal != null) {
      throw refusal;
    }
  }

  private boolean needsLogin(long nanoTime, Duration lifetime) {
    return isValid() && (loginDue || nanoTime - loginNanoTime >= lifetime.toNanos());
  }

  private void logIn() throws HttpException {
    try (LoginQueue.Permit permit =
        logins.enter(cluster.throttledName(credentials, requested), isKnown())) {
      login = cluster.logIn(credentials, requested, nodes());
      loginNanoTime = System.nanoTime();
      loginDue = false;
    } catch (HttpException e) {
      if (!isKnown()
          || e.status() == HttpResponseStatus.UNAUTHORIZED.code()
          || e.status() == HttpResponseStatus.NOT_FOUND.code()) {
        end(e);
      }
      throw e;
    }
  }

  void end(HttpException reason) {
    refusal = reason;
  }

  void touch() {
    usedNanoTime = System.nanoTime();
  }

  void retain() {
    references.incrementAndGet();
  }

  void release() {
    touch();
    references.decrementAndGet();
  }

  boolean isIdleFor(Duration time, long nanoTime) {
    return references.get() == 0 && nanoTime - usedNanoTime > time.toNanos();
  }
}
