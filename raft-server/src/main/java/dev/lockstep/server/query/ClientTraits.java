package dev.lockstep.server.query;

import dev.lockstep.protocol.ClientMessage.Hello;
import dev.lockstep.protocol.Dialects;
import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.SessionSettings;
import dev.lockstep.protocol.SqlModes;
import dev.lockstep.protocol.ZoneNames;
import dev.lockstep.protocol.ZoneOffsets;
import dev.lockstep.server.command.SessionContext;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.sql.catalog.ClientDialect;
import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.function.SettingFunction;
import dev.lockstep.sql.runtime.value.SessionZone;
import java.util.List;
import java.util.Map;

/**
 * What a client's greeting means for its statements: its dialect, the first state of its session,
 * and which errors it retries. Thread-safe.
 */
public final class ClientTraits {

  /** The value of {@code current_user} in a database without logins. */
  private static final String ANONYMOUS = "anonymous";

  /** The session that results from the settings of a request. */
  private record Resolved(SessionSettings changed, SessionContext session) {}

  private final ServedDatabase database;
  private final ClientDialect dialect;

  /** The settings that no client can override. */
  private final SessionSettings ofTheNode;

  private final SessionContext first;

  /** Most requests have the settings of the one before. */
  private volatile Resolved latest;

  /** Whether the client resends a statement after {@link SqlModes#SCHEMA_CHANGED}. */
  private final boolean resends;

  /**
   * @throws dev.lockstep.protocol.ProtocolException if the client's time zone or settings are
   *     malformed
   */
  public ClientTraits(ServedDatabase database, Hello hello, Caller caller) {
    String text = hello.properties().get(ZoneOffsets.PROPERTY);
    this.database = database;
    this.dialect = dialectOf(hello);
    this.ofTheNode =
        SessionSettings.of(
            Map.of(
                SettingFunction.USER,
                caller.kind() == Caller.Kind.ANYBODY ? ANONYMOUS : caller.user(),
                SettingFunction.VERSION,
                database.options().productVersion()));
    this.first =
        new SessionContext(
            text == null ? null : ZoneOffsets.parse(text),
            SessionSettings.ofProperties(hello.properties()).with(ofTheNode));
    this.latest = new Resolved(SessionSettings.NONE, first);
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
    SessionContext session = session(plan.settings());
    return PlanCommands.of(
        plan,
        maxRows,
        isAgreed() ? session : new SessionContext(null, session.settings()),
        database.replica().format(),
        resends);
  }

  /**
   * Returns a retryable failure if the plan uses the client's time zone but not all nodes support
   * time zones yet; otherwise null. Applies to writes and to requests within a transaction.
   */
  public Failure refusal(Plan plan) {
    return first.zone() == null || isAgreed() || !plan.namesZone()
        ? null
        : new Failure(
            FailureKind.BUSY,
            SqlState.NOT_SUPPORTED.code(),
            "localtime is always UTC until all nodes run a version that can do more; with the"
                + " property localtime=UTC the driver wants no more");
  }

  /** Whether the cluster's log format can store time zones. */
  private boolean isAgreed() {
    return database.replica().format() >= FirstFormat.LOCAL_TIME;
  }

  /** Returns why the node cannot serve a request with these settings, or null. */
  public Failure refusal(SessionSettings changed) {
    String name = changed.get(SessionSettings.TIME_ZONE);
    return name == null || (dialect.isPostgresql() && ZoneNames.zoneOf(name) != null)
        ? null
        : new Failure(
            FailureKind.STATEMENT,
            SqlState.INVALID_PARAMETER_VALUE.code(),
            "the node cannot use the session's time zone; use RESET TIME ZONE");
  }

  /** Returns the zone for the values of a request, or null if the dialect has none. */
  SessionZone zone(SessionSettings changed) {
    return dialect.isPostgresql() ? new SessionZone(session(changed).zone()) : null;
  }

  /** Returns the whole session of a request whose settings have no {@link #refusal}. */
  SessionContext session(SessionSettings changed) {
    if (changed.isEmpty()) {
      return first;
    }
    Resolved known = latest;
    if (!known.changed().equals(changed)) {
      String name = changed.get(SessionSettings.TIME_ZONE);
      ZoneOffsets zone;
      if (name == null) {
        zone = first.zone();
      } else if (name.equals(known.changed().get(SessionSettings.TIME_ZONE))) {
        zone = known.session().zone();
      } else {
        zone = ZoneOffsets.ofAllYears(ZoneNames.zoneOf(name));
      }
      known =
          new Resolved(
              changed, new SessionContext(zone, first.settings().with(changed).with(ofTheNode)));
      latest = known;
    }
    return known.session();
  }
}
