package dev.lockstep.server.query;

import com.google.common.collect.Maps;
import dev.lockstep.protocol.OpenConnection;
import dev.lockstep.protocol.Topology;
import dev.lockstep.server.access.Users;
import dev.lockstep.server.command.StatementCommand.Rows;
import dev.lockstep.server.log.LogStatus;
import dev.lockstep.server.placement.DatabaseSummary;
import dev.lockstep.server.request.NodeStatuses;
import dev.lockstep.server.request.PeerStatus;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.transaction.state.TransactionView;
import dev.lockstep.sql.runtime.access.AccessList;
import dev.lockstep.sql.runtime.access.AccessRow;
import dev.lockstep.sql.runtime.access.Privilege;
import dev.lockstep.sql.runtime.feed.Feed;
import dev.lockstep.sql.runtime.feed.FeedStorage;
import dev.lockstep.sql.runtime.feed.Feeds;
import dev.lockstep.sql.runtime.system.SystemContent;
import dev.lockstep.sql.runtime.system.SystemTable;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Supplies the rows of the system tables described in {@code docs/reference/SQL.md}. Thread-safe.
 */
public final class SystemTables implements SystemContent {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSS", Locale.ROOT);

  /** Separates the node id from the connection number in a connection id. */
  private static final char SEPARATOR = '/';

  private final ServedDatabase database;
  private final StatementStatistics statistics;
  private final Supplier<Map<String, String>> status;
  private final NodeStatuses others;
  private final SlowRequests slowRequests;
  private final OpenConnections connections;

  /**
   * Creates the source of the system tables' rows.
   *
   * @param status supplies this node's status values
   * @param others queries the other nodes
   * @param connections this node's client connections
   */
  public SystemTables(
      ServedDatabase database,
      StatementStatistics statistics,
      Supplier<Map<String, String>> status,
      NodeStatuses others,
      SlowRequests slowRequests,
      OpenConnections connections) {
    this.database = database;
    this.statistics = statistics;
    this.status = status;
    this.others = others;
    this.slowRequests = slowRequests;
    this.connections = connections;
  }

  @Override
  public void read(SystemTable table, Connection connection, Rows rows) throws SQLException {
    switch (table) {
      case NODES -> nodes(rows);
      case DATABASES -> databases(connection, rows);
      case ALL_DATABASES -> allDatabases(rows);
      case SESSIONS -> sessions(connection, rows);
      case LOCKS -> locks(connection, rows);
      case TRANSACTIONS -> transactions(rows);
      case CONNECTIONS -> connections(rows);
      case STATEMENTS -> statistics.read(rows);
      case SLOW_STATEMENTS -> slowStatements(rows);
      case USERS -> users(rows);
      case GRANTS -> grants(connection, rows);
      case FEEDS -> feeds(connection, rows);
      case INDEX_BUILDS -> indexBuilds(rows);
    }
  }

  private void indexBuilds(Rows rows) throws SQLException {
    String prefix = "index.percent.";
    Map<String, String> values = status.get();
    for (String key : values.keySet()) {
      if (key.startsWith(prefix)) {
        String name = key.substring(prefix.length());
        rows.add(name, number(values, key), number(values, "index.backlog." + name));
      }
    }
  }

  private void nodes(Rows rows) throws SQLException {
    Map<String, Map<String, String>> statuses =
        Maps.transformValues(others.ask(), PeerStatus::values);
    for (Topology.Member member : database.topology().members()) {
      boolean self = member.nodeId().equals(database.options().nodeId());
      Map<String, String> values = self ? status.get() : statuses.get(member.nodeId());
      boolean reachable = values != null;
      Map<String, String> known = reachable ? values : Map.of();
      String role = known.get("role");
      rows.add(
          member.nodeId(),
          member.host(),
          member.port(),
          self ? 1 : 0,
          reachable ? 1 : 0,
          role == null ? null : role.toLowerCase(Locale.ROOT),
          number(known, "term"),
          known.get("leader"),
          number(known, "applied.index"),
          known.get("fault"),
          number(known, "connections"),
          number(known, "uptime.seconds"),
          known.get("version.lockstep"),
          known.get("version.sqlite"));
    }
  }

  /**
   * Parses a status value. Returns null if the value is missing or not numeric, which can happen if
   * the reporting node runs another version.
   */
  private static Long number(Map<String, String> values, String name) {
    try {
      return Long.valueOf(values.getOrDefault(name, ""));
    } catch (NumberFormatException e) {
      return null;
    }
  }

  private void databases(Connection connection, Rows rows) throws SQLException {
    LogStatus log = database.log().status();
    try (Statement statement = connection.createStatement();
        ResultSet state =
            statement.executeQuery(
                "SELECT name, applied_index, applied_term, schema_version"
                    + " FROM main.sqlite_lockstep_state, pragma_schema_version")) {
      while (state.next()) {
        rows.add(
            state.getString(1),
            log.leader(),
            log.term(),
            state.getLong(2),
            state.getLong(3),
            database.replica().storage().storedBytes(),
            state.getLong(4));
      }
    }
  }

  private void allDatabases(Rows rows) throws SQLException {
    List<DatabaseSummary> all = database.first().cluster().list();
    for (DatabaseSummary each : all) {
      rows.add(
          each.name(),
          each.id(),
          each.equals(all.get(0)) ? 1 : 0,
          each.state(),
          String.join(" ", each.nodes()),
          String.join(" ", each.wantedNodes()),
          each.leader().isEmpty() ? null : each.leader(),
          each.sizeBytes() < 0 ? null : each.sizeBytes(),
          each.move().isEmpty() ? null : each.move(),
          each.movePercent() < 0 ? null : each.movePercent());
    }
  }

  private static void feeds(Connection connection, Rows rows) throws SQLException {
    for (Feed feed : Feeds.read(connection)) {
      FeedStorage.Extent extent = new FeedStorage(connection, feed).extent();
      rows.add(
          feed.name(),
          Feeds.tablesAsJson(connection, feed),
          feed.coversAllTables() ? 1 : 0,
          feed.retention().toSeconds(),
          extent.start(),
          extent.end(),
          extent.changes(),
          extent.bytes(),
          extent.oldest() == null ? null : time(extent.oldest().toEpochMilli()),
          feed.definition());
    }
  }

  private static void sessions(Connection connection, Rows rows) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet session =
            statement.executeQuery(
                "SELECT lower(hex(id)), opened, last_used, last_sequence, last_index,"
                    + " last_insert_rowid, changes, total_changes, length(last_result)"
                    + " FROM main.sqlite_lockstep_session")) {
      while (session.next()) {
        rows.add(
            session.getString(1),
            session.getLong(2),
            time(session.getLong(3)),
            session.getLong(4),
            session.getLong(5),
            session.getLong(6),
            session.getLong(7),
            session.getLong(8),
            session.getLong(9));
      }
    }
  }

  private static void locks(Connection connection, Rows rows) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet lock =
            statement.executeQuery(
                "SELECT name, lower(hex(session)), count FROM main.sqlite_lockstep_lock")) {
      while (lock.next()) {
        rows.add(lock.getString(1), lock.getString(2), lock.getInt(3));
      }
    }
  }

  private void transactions(Rows rows) throws SQLException {
    List<TransactionView> writing = database.transactions().views();
    Map<Long, Long> owners = connections.connectionsByTransaction();
    for (TransactionView view : writing) {
      transaction(view, owners.get(view.number()), rows);
    }
    for (Map.Entry<Long, TransactionView> readOnly : connections.readOnlyViews().entrySet()) {
      transaction(readOnly.getValue(), readOnly.getKey(), rows);
    }
  }

  /**
   * Adds one row to {@code lockstep.transactions}.
   *
   * @param connection the connection's number, or null if the client has disconnected, as may
   *     happen during a commit
   */
  private void transaction(TransactionView view, Long connection, Rows rows) throws SQLException {
    rows.add(
        view.session().isNone() ? null : view.session().toString(),
        view.mode(),
        view.state(),
        time(System.currentTimeMillis() - view.ageMillis()),
        view.ageMillis(),
        view.idleMillis(),
        view.steps(),
        view.writes() ? 1 : 0,
        view.number(),
        view.waitsFor(),
        view.waitsOn(),
        view.waitType(),
        connection == null ? null : database.options().nodeId() + SEPARATOR + connection,
        view.progress().runs(),
        view.progress().workMillis(),
        view.progress().commitPercent(),
        view.isolation().sqlName());
  }

  private void slowStatements(Rows rows) throws SQLException {
    for (SlowRequests.Entry slow : slowRequests.entries()) {
      rows.add(
          time(slow.endedMillis()),
          slow.connection(),
          slow.application(),
          slow.text(),
          slow.millis(),
          slow.waitingMillis(),
          slow.consensusMillis(),
          slow.millis() - slow.waitingMillis() - slow.consensusMillis(),
          slow.rows(),
          slow.sqlState(),
          slow.plan().isEmpty() ? null : slow.plan());
    }
  }

  private void users(Rows rows) throws SQLException {
    Users users = database.replica().users();
    for (AccessRow entry : users.access().rows()) {
      if (entry.kind().equals("user")) {
        String roles =
            users.access().rows().stream()
                .filter(other -> other.kind().equals("role"))
                .filter(other -> other.grantee().equals(entry.grantee()))
                .map(AccessRow::object)
                .collect(Collectors.joining(", "));
        rows.add(
            entry.grantee(),
            Privilege.SUPERUSER.in(entry.rights()) ? 1 : 0,
            entry.verifier() == null ? 0 : 1,
            roles);
      }
    }
  }

  private static void grants(Connection connection, Rows rows) throws SQLException {
    for (GrantListing.Line line : GrantListing.of(AccessList.read(connection))) {
      rows.add(line.grantee(), line.object(), Privilege.describe(line.rights()));
    }
  }

  private void connections(Rows rows) throws SQLException {
    connections(database.options().nodeId(), connections.views(), rows);
    for (Map.Entry<String, List<OpenConnection>> other : others.connections().entrySet()) {
      connections(other.getKey(), other.getValue(), rows);
    }
  }

  private static void connections(String node, List<OpenConnection> views, Rows rows)
      throws SQLException {
    for (OpenConnection view : views) {
      rows.add(
          node + SEPARATOR + view.number(),
          node,
          view.application(),
          view.user(),
          view.client(),
          time(view.connectedMillis()),
          view.session().isNone() ? null : view.session().toString(),
          view.active() ? "active" : "idle",
          view.text(),
          view.stateMillis());
    }
  }

  @Override
  public boolean end(String connection, boolean whole) {
    int separator = connection.lastIndexOf(SEPARATOR);
    long number;
    try {
      number = Long.parseLong(connection.substring(separator + 1));
    } catch (NumberFormatException e) {
      return false;
    }
    String node = connection.substring(0, Math.max(0, separator));
    return node.equals(database.options().nodeId())
        ? connections.end(number, whole)
        : others.end(node, number, whole);
  }

  /** Formats a timestamp in SQLite's format, in UTC. */
  static String time(long millis) {
    long second = Math.floorDiv(millis, 1_000L);
    int nanos = (int) Math.floorMod(millis, 1_000L) * 1_000_000;
    return TIME.format(LocalDateTime.ofEpochSecond(second, nanos, ZoneOffset.UTC));
  }
}
