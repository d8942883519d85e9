package dev.lockstep.web.server;

import dev.lockstep.server.node.PeerLogin;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A user with one password. All requests with these credentials share the object, so it serves as
 * the key of whatever belongs to them. Safe for use by several threads.
 */
public final class Account {
  private final UserPassword credentials;
  private final ClusterAddress cluster;
  private final LoginQueue logins;

  /** The running requests and console logins, which keep the account from expiring. */
  private final AtomicInteger references = new AtomicInteger();

  /** Null until the cluster has accepted the password. */
  private volatile ClusterAddress.LoginResult login;

  private volatile long loginNanoTime;
  private volatile boolean loginDue = true;
  private volatile long usedNanoTime = System.nanoTime();

  /** Why the account has ended; null while it is valid. */
  private volatile HttpException refusal;

  Account(UserPassword credentials, ClusterAddress cluster, LoginQueue logins) {
    this.credentials = credentials;
    this.cluster = cluster;
    this.logins = logins;
  }

  /** Empty on a cluster without users. */
  public String user() {
    return login.hasUsers() ? credentials.user() : "";
  }

  public String database() {
    return login.database();
  }

  /** For administrative calls as this user. */
  public PeerLogin peerLogin() {
    return cluster.peerLogin(credentials);
  }

  /** Opens a connection as this user, which the caller must close. */
  public Connection connect() throws SQLException {
    try (LoginQueue.Permit permit = logins.enter(credentials.user(), true)) {
      return cluster.connect(credentials, database());
    } catch (HttpException e) {
      throw new SQLException(e.getMessage(), "08001", e);
    } catch (SQLException e) {
      requireLogin();
      throw e;
    }
  }

  /** False for good once the cluster has refused the password, or the account has expired. */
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

  /** Logs in unless the last login is recent. Requests that come together share one login. */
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
    try (LoginQueue.Permit permit = logins.enter(credentials.user(), isKnown())) {
      login = cluster.logIn(credentials);
      loginNanoTime = System.nanoTime();
      loginDue = false;
    } catch (HttpException e) {
      if (!isKnown() || e.status() == HttpResponseStatus.UNAUTHORIZED.code()) {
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
