package dev.lockstep.jdbc;

import dev.lockstep.jdbc.client.ClusterClient;
import dev.lockstep.jdbc.client.ReplicaOptions;
import dev.lockstep.jdbc.config.ConnectionSettings;
import dev.lockstep.jdbc.config.DatabaseTraits;
import dev.lockstep.jdbc.config.SqlMode;
import dev.lockstep.jdbc.error.DriverLog;
import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.jdbc.link.ClientOptions;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Opens connections. The greeting depends on the {@link DatabaseTraits}, which only its answer
 * tells. So the driver expects what it last met at the URL, or else a new database of PostgreSQL's
 * kind, and greets again if that was wrong.
 */
final class Connector {
  /** A wrong guess, a switch of the kind, and a node that lags behind it cost one each. */
  private static final int GREETINGS_MAX = 5;

  private static final int REMEMBERED_MAX = 1_024;

  /** The traits that were last met, by URL. */
  private static final Map<String, DatabaseTraits> LAST_MET = new ConcurrentHashMap<>();

  private interface Dialer {
    ClusterClient connect(ClientOptions options) throws SQLException;
  }

  private Connector() {}

  /**
   * Opens an application's connection.
   *
   * @param loginTimeoutMillis the login timeout of the DriverManager or data source, or 0 for none
   */
  static LockstepConnection open(ConnectionSettings settings, int loginTimeoutMillis)
      throws SQLException {
    ReplicaOptions replica = RequestedReplica.of(settings);
    LockstepConnection connection = greet(settings, loginTimeoutMillis, ClusterClient::connect);
    try {
      connection.settings().checkKind();
      TimestampGuard.check(connection);
      if (replica != null) {
        connection.client().useReplica(replica);
      }
      connection.runOpeningStatements();
      return connection;
    } catch (SQLException | RuntimeException | Error e) {
      connection.close();
      throw e;
    }
  }

  /** Opens the connection over which a local replica copies stored values. */
  static ReplicaOptions.Opened openUpstream(ConnectionSettings settings) throws SQLException {
    LockstepConnection connection = greet(settings, 0, ClusterClient::connectIsolated);
    return new ReplicaOptions.Opened(connection.client(), connection);
  }

  private static LockstepConnection greet(
      ConnectionSettings requested, int loginTimeoutMillis, Dialer dialer) throws SQLException {
    ConnectionSettings guess = guess(requested);
    for (int greeting = 0; greeting < GREETINGS_MAX; greeting++) {
      ClusterClient client = dialer.connect(guess.clientOptions(loginTimeoutMillis));
      try {
        RequiredMode.establish(guess, client);
        DatabaseTraits met = DatabaseTraits.of(client.welcome());
        remember(requested, met);
        ConnectionSettings settings = guess.forDatabase(met);
        if (settings.connectsLike(guess)) {
          client.keepKind(TimestampGuard.needsLocalTimes(settings));
          return new LockstepConnection(settings, client);
        }
        guess = settings;
      } catch (SQLException | RuntimeException | Error e) {
        client.close();
        throw e;
      }
      client.close();
    }
    throw DriverSqlState.CONNECTION_NOT_ESTABLISHED.exception(
        "the nodes disagree on the database's kind or default isolation level; try again");
  }

  private static ConnectionSettings guess(ConnectionSettings requested) {
    DatabaseTraits last = LAST_MET.get(requested.url());
    SqlMode required = requested.requiredMode();
    if (last == null || required == (last.isStandardMode() ? SqlMode.SQLITE : SqlMode.STANDARD)) {
      return requested;
    }
    try {
      return requested.forDatabase(last);
    } catch (SQLException e) {
      DriverLog.fine("the properties do not suit the database that was last met", e);
      return requested;
    }
  }

  private static void remember(ConnectionSettings settings, DatabaseTraits met) {
    if (LAST_MET.size() >= REMEMBERED_MAX) {
      LAST_MET.clear();
    }
    LAST_MET.put(settings.url(), met);
  }
}
