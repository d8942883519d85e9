package dev.lockstep.server.query;

import dev.lockstep.protocol.ClientMessage.Hello;
import dev.lockstep.protocol.Dialects;
import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.SqlModes;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.protocol.ZoneOffsets;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.sql.analysis.StatementAnalyzer;
import dev.lockstep.sql.catalog.ClientDialect;
import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.runtime.connection.SqliteReader;
import java.sql.SQLException;
import java.util.List;

/**
 * What a client's greeting means for its statements: its dialect, its time zone, and which errors
 * it retries.
 */
public final class ClientTraits {
  private final ServedDatabase database;
  private final ClientDialect dialect;
  private final ZoneOffsets offsets;

  /** Whether the client resends a statement after {@link SqlModes#SCHEMA_CHANGED}. */
  private final boolean resends;

  /**
   * @throws dev.lockstep.protocol.ProtocolException if the client's time zone is malformed
   */
  public ClientTraits(ServedDatabase database, Hello hello) {
    String text = hello.properties().get(ZoneOffsets.PROPERTY);
    this.database = database;
    this.dialect = dialectOf(hello);
    this.offsets = text == null ? null : ZoneOffsets.parse(text);
    this.resends = hello.versionMax() >= SqlModes.VERSION;
  }

  public static ClientDialect dialectOf(Hello hello) {
    return Dialects.isPostgresql(hello.properties())
        ? ClientDialect.POSTGRESQL
        : ClientDialect.LOCKSTEP;
  }

  public ClientDialect dialect() {
    return dialect;
  }

  /** Returns the analyzer for the texts that this client sends. */
  public StatementAnalyzer analyzer() {
    return database.analyzer().in(dialect);
  }

  /** Converts a plan of this client to the form that is stored in a log entry. */
  public List<StatementCommand> commands(Plan plan, long maxRows) {
    return plan.commands(maxRows, offsets(), database.replica().format(), resends);
  }

  /**
   * Returns the client's time zone, to be stored in the log entries of its writes. Returns null for
   * UTC, or if the cluster's log format is too old to store time zones.
   */
  private ZoneOffsets offsets() {
    return isAgreed() ? offsets : null;
  }

  /**
   * Returns a retryable failure if the plan uses the client's time zone but not all nodes support
   * time zones yet; otherwise null. Applies to writes and to requests within a transaction.
   */
  public Failure refusal(Plan plan) {
    return offsets == null || isAgreed() || !plan.namesZone()
        ? null
        : new Failure(
            FailureKind.BUSY,
            SqlState.NOT_SUPPORTED.code(),
            "localtime is always UTC until all nodes run a version that can do more; with the"
                + " property localtime=UTC the driver wants no more");
  }

  /** Returns a query of this client that stays out of the log. */
  StatementCommand query(StatementCall call, long maxRows) {
    return new StatementCommand(
        call, StatementCommand.Kind.QUERY, StatementCommand.Rows.RESULT, maxRows, offsets);
  }

  private boolean isAgreed() {
    return database.replica().format() >= StatementCommand.ZONE_FORMAT;
  }

  /**
   * Sets the client's time zone on a read-only SQLite connection. Call after opening the
   * connection's snapshot.
   */
  void useZone(SqliteReader reader) throws SQLException {
    reader.setZone(offsets == null ? null : offsets::at);
  }
}
