package dev.lockstep.server.query;

import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.protocol.ClientMessage.Hello;
import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.SessionSettings;
import dev.lockstep.protocol.ZoneNames;
import dev.lockstep.protocol.ZoneOffsets;
import dev.lockstep.server.command.SessionContext;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.sql.catalog.ClientOptions;
import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.access.AccessList;
import dev.lockstep.sql.runtime.access.AccessRow;
import dev.lockstep.sql.runtime.access.Privilege;
import dev.lockstep.sql.runtime.access.Rights;
import dev.lockstep.sql.runtime.access.Securable;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.function.SettingFunction;
import dev.lockstep.sql.runtime.value.SessionZone;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * What a client's greeting means for its statements: the first state of its session. The kind of
 * the database alone decides the SQL, whatever the greeting says. Thread-safe.
 */
public final class ClientTraits {

  /** The session that results from the settings of a request. */
  private record Resolved(SessionSettings changed, SessionContext session) {}

  /** The analyzer for one search path, one role and one version of the rights. */
  private record Translating(
      String searchPath,
      String role,
      AccessList access,
      boolean hasOwners,
      StatementAnalyzer analyzer) {}

  private final SessionUser user;
  private final ServedDatabase database;

  /** The settings that no client can override. */
  private final SessionSettings ofTheNode;

  private final SessionContext first;

  /** Most requests have the settings of the one before. */
  private volatile Resolved latest;

  private volatile Translating translating;

  /**
   * @throws dev.lockstep.protocol.ProtocolException if the client's time zone or settings are
   *     malformed
   */
  public ClientTraits(ServedDatabase database, Hello hello, Caller caller) {
    String text = hello.properties().get(ZoneOffsets.PROPERTY);
    this.database = database;
    this.user = new SessionUser(database, caller);
    this.ofTheNode =
        SessionSettings.of(
            Map.of(
                SettingFunction.USER,
                user.name(),
                SettingFunction.VERSION,
                database.options().productVersion()));
    this.first =
        new SessionContext(
            text == null ? null : ZoneOffsets.parse(text),
            SessionSettings.ofProperties(hello.properties()).with(ofTheNode));
    this.latest = new Resolved(SessionSettings.NONE, first);
  }

  /** Returns what decides the translation of a session's texts. */
  private ClientOptions optionsOf(SessionSettings session, AccessList access) {
    String role = user.roleIn(session);
    ClientOptions options =
        ClientOptions.of(
                session.get(SessionSettings.SEARCH_PATH), role == null ? user.name() : role)
            .withOwners(hasOwners());
    if (role == null && !user.isLocal()) {
      return options;
    }
    Rights rights =
        Objects.requireNonNullElseGet(
            access.rightsOf(options.searchPath().user()), access::rightsOfEverybody);
    return rights.isLimited()
        ? options.ofLimitedUser(schema -> {
          String id = Securable.idOfSchema(schema);
          return access.knows(id) && !rights.has(Privilege.USAGE, id);
        })
        : options;
  }

  private boolean hasOwners() {
    return database.replica().format() >= FirstFormat.OWNERS;
  }

  /** Returns the role that a request with these settings asks for, or null. */
  String role(SessionSettings changed) {
    return user.roleIn(changed.get(SessionSettings.ROLE) == null ? first.settings() : changed);
  }

  /** Asks each time, because the database may be switched while the connection is open. */
  private boolean isPostgresql() {
    return database.replica().settings().standardMode();
  }

  /** Only definitions depend on the time zone, so all zones share the translations of the rest. */
  public StatementAnalyzer analyzer(Execute execute) {
    return analyzer(execute, user.access());
  }

  /** Like {@link #analyzer(Execute)}, under the rights that a transaction sees. */
  public StatementAnalyzer analyzer(Execute execute, AccessList access) {
    SessionContext session = session(execute.settings());
    String name = session.settings().get(SessionSettings.TIME_ZONE);
    if (session.zone() != null
        && name != null
        && isPostgresql()
        && execute.calls().stream().anyMatch(call -> mayDefine(call.sql()))) {
      ZoneId zone = ZoneNames.zoneOf(name);
      if (zone != null && !zone.normalized().equals(ZoneOffset.UTC)) {
        return database.analyzer().in(optionsOf(session.settings(), access).with(zone));
      }
    }
    return analyzer(execute.settings(), access);
  }

  /**
   * Finds every text that may define something, also within a block. Every request asks, and a
   * regular expression would take longer than a query by key.
   */
  private static boolean mayDefine(String sql) {
    for (int at = 0; at < sql.length(); at++) {
      char letter = sql.charAt(at);
      if (((letter == 'c' || letter == 'C') && isKeywordAt(sql, at, "CREATE"))
          || ((letter == 'a' || letter == 'A') && isKeywordAt(sql, at, "ALTER"))) {
        return true;
      }
    }
    return false;
  }

  private static boolean isKeywordAt(String sql, int at, String keyword) {
    int end = at + keyword.length();
    return sql.regionMatches(true, at, keyword, 0, keyword.length())
        && (end == sql.length()
            || !(Character.isLetterOrDigit(sql.charAt(end)) || sql.charAt(end) == '_'));
  }

  /** Returns the analyzer for the texts of a request with these settings. */
  public StatementAnalyzer analyzer(SessionSettings changed) {
    return analyzer(changed, user.access());
  }

  /** Like {@link #analyzer(SessionSettings)}, under the rights that a transaction sees. */
  public StatementAnalyzer analyzer(SessionSettings changed, AccessList access) {
    String path = changed.get(SessionSettings.SEARCH_PATH);
    String role = role(changed);
    Translating known = translating;
    if (known == null
        || known.access() != access
        || known.hasOwners() != hasOwners()
        || !Objects.equals(path, known.searchPath())
        || !Objects.equals(role, known.role())) {
      ClientOptions options = optionsOf(first.settings().with(changed), access);
      known =
          new Translating(path, role, access, options.hasOwners(), database.analyzer().in(options));
      translating = known;
    }
    return known.analyzer();
  }

  /** Converts a plan of this client to the form that is stored in a log entry. */
  public List<StatementCommand> commands(Plan plan, long maxRows) {
    return PlanCommands.of(
        plan, maxRows, session(plan.settings()), hasOwners() ? creator(plan.settings()) : null);
  }

  private String creator(SessionSettings changed) {
    return Objects.requireNonNullElse(
        role(changed), user.isLocal() ? user.name() : AccessRow.BUILT_IN_OWNER);
  }

  /** Returns why the node cannot serve a request with these settings, or null. */
  public Failure refusal(SessionSettings changed) {
    String name = changed.get(SessionSettings.TIME_ZONE);
    return name == null || (isPostgresql() && ZoneNames.zoneOf(name) != null)
        ? null
        : new Failure(
            FailureKind.STATEMENT,
            SqlState.INVALID_PARAMETER_VALUE.code(),
            "the node cannot use the session's time zone; use RESET TIME ZONE");
  }

  /**
   * Returns the zone for the values of a request, or null if the session names none. Such a client
   * reads a TIMESTAMP as an instant in UTC, so what it binds must be stored like that too.
   */
  SessionZone zone(SessionSettings changed) {
    SessionContext session = session(changed);
    return isPostgresql() && session.settings().get(SessionSettings.TIME_ZONE) != null
        ? new SessionZone(session.zone())
        : null;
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
