package dev.lockstep.web.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lockstep.server.access.LoginDelays;
import dev.lockstep.server.query.Audit;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Verifies passwords and caches successful logins. This class throttles and logs password guessing
 * per client address, because the nodes see only the web server's address. Thread-safe.
 */
final class Accounts {
  private static final int ACCOUNTS_MAX = 2_000;
  private static final Duration IDLE_MAX = Duration.ofMinutes(15);
  private static final String HASH = "HmacSHA256";

  private final ClusterAddress cluster;
  private final boolean requiresUsers;
  private final Duration loginLifetime;
  private final LoginDelays delays;
  private final LoginQueue logins = new LoginQueue();
  private final SecretKeySpec hashKey = new SecretKeySpec(RandomToken.next().getBytes(UTF_8), HASH);

  /**
   * The accounts, keyed by an HMAC of their credentials so that lookup timing reveals nothing about
   * a password.
   */
  private final Map<Key, Account> accounts = new HashMap<>();

  private record Key(String database, ByteBuffer credentials) {}

  private record Lookup(Account account, boolean added) {}

  Accounts(ClusterAddress cluster, boolean requiresUsers, Duration loginLifetime) {
    this(cluster, requiresUsers, loginLifetime, new LoginDelays());
  }

  Accounts(
      ClusterAddress cluster, boolean requiresUsers, Duration loginLifetime, LoginDelays delays) {
    this.delays = delays;
    this.cluster = cluster;
    this.requiresUsers = requiresUsers;
    this.loginLifetime = loginLifetime;
  }

  /**
   * Authenticates a caller and returns the caller's account. Throws if the cluster rejects the
   * password.
   */
  Account logIn(UserPassword caller, String database, String address, boolean tls)
      throws HttpException {
    Key key = keyOf(caller, database);
    String user = cluster.throttledName(caller, database);
    // Apply the login delay to cached passwords too; otherwise a fast response would tell an
    // attacker that a guess is correct.
    sleep(delayMillis(key, user, address));
    Lookup lookup = findOrAdd(key, caller, user, address);
    Account account = lookup.account();
    boolean wasKnown = account.isKnown();
    try {
      verify(account, address);
    } catch (HttpException e) {
      boolean unchecked =
          e.status() == HttpResponseStatus.SERVICE_UNAVAILABLE.code()
              || e.status() == HttpResponseStatus.NOT_FOUND.code();
      if (lookup.added() && unchecked) {
        delays.withdrawFailure(address, user);
      }
      throw e;
    }
    if (user.equals(cluster.throttledName(caller, database))) {
      delays.succeeded(address, user);
    } else if (lookup.added()) {
      // The database was unknown until now. Its login must not forgive guesses at the first one.
      delays.withdrawFailure(address, user);
    }
    if (!wasKnown && !account.user().isEmpty()) {
      Audit.loggedIn(account.user(), address, tls);
    }
    return account;
  }

  /** Returns an account's key. Both paths of the first database lead to the same account. */
  private Key keyOf(UserPassword caller, String database) {
    ByteBuffer credentials = hash(caller);
    if (!isFirst(database)) {
      return new Key(database, credentials);
    }
    // An account has this key if it was added before the first database's name was known.
    Key byName = new Key(cluster.firstDatabase(), credentials);
    Key asked = new Key(database, credentials);
    synchronized (this) {
      return Stream.of(asked, byName)
          .filter(accounts::containsKey)
          .findFirst()
          .orElse(new Key("", credentials));
    }
  }

  private boolean isFirst(String database) {
    return database.isEmpty() || database.equals(cluster.firstDatabase());
  }

  /** Checks that an account may still be used. */
  void verify(Account account, String address) throws HttpException {
    try {
      account.verify(loginLifetime);
      if (requiresUsers && account.user().isEmpty()) {
        HttpException refusal =
            HttpException.forbidden(
                "other machines can reach this web port, and the cluster has no users: create one,"
                    + " or give --insecure");
        account.end(refusal);
        throw refusal;
      }
    } catch (HttpException e) {
      Audit.refused(account.claimedUser(), address, e.getMessage());
      throw e;
    }
  }

  private synchronized long delayMillis(Key key, String user, String address) {
    Account account = accounts.get(key);
    boolean joinsFirstLogin = account != null && account.isValid() && !account.isKnown();
    return joinsFirstLogin ? 0 : delays.begin(address, user, System.nanoTime());
  }

  private static void sleep(long delayMillis) throws HttpException {
    if (delayMillis > LoginDelays.WAIT_MILLIS_MAX) {
      throw HttpException.tooManyLogins();
    }
    try {
      TimeUnit.MILLISECONDS.sleep(delayMillis);
    } catch (InterruptedException e) {
      throw HttpException.interrupted();
    }
  }

  private synchronized Lookup findOrAdd(Key key, UserPassword caller, String user, String address)
      throws HttpException {
    Account account = accounts.get(key);
    if (account != null && account.isValid()) {
      account.touch();
      return new Lookup(account, false);
    }
    if (!caller.user().isEmpty()) {
      // Count a new password as a failed login until it is accepted, so that parallel guesses are
      // throttled too.
      delays.failed(address, user, System.nanoTime());
    }
    if (accounts.size() >= ACCOUNTS_MAX && !accounts.values().removeIf(each -> !each.isValid())) {
      throw HttpException.unavailable(ACCOUNTS_MAX + " other tokens are in use at this web port");
    }
    account = new Account(caller, key.database(), cluster, logins);
    accounts.put(key, account);
    return new Lookup(account, true);
  }

  /** Removes invalid and idle accounts from the cache. */
  synchronized void expire(long nanoTime) {
    for (Account account : accounts.values()) {
      if (account.isIdleFor(IDLE_MAX, nanoTime)) {
        account.end(HttpException.unauthorized("the login has expired"));
      }
    }
    accounts.values().removeIf(account -> !account.isValid());
  }

  private ByteBuffer hash(UserPassword caller) {
    try {
      Mac mac = Mac.getInstance(HASH);
      mac.init(hashKey);
      String text = caller.user().length() + ":" + caller.user() + caller.password().text();
      return ByteBuffer.wrap(mac.doFinal(text.getBytes(UTF_8)));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK has " + HASH, e);
    }
  }
}
