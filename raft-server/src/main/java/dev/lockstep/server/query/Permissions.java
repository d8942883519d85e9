package dev.lockstep.server.query;

import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.MessageType;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.Topology;
import dev.lockstep.server.access.Rights;
import dev.lockstep.server.access.Users;
import dev.lockstep.server.log.Blocking;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.sql.pipeline.AccessStatements;
import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.pipeline.statement.Analysis;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.RequiredRights;
import dev.lockstep.sql.runtime.connection.SqliteReader;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.DatabaseSettings;
import dev.lockstep.sql.syntax.text.StatementKind;
import java.sql.SQLException;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks one client's permissions, using the users and rights in this node's copy of the database.
 * Thread-safe.
 */
public final class Permissions {

  /** The requests that reach beyond one database. Diagnostics contain the log of the process. */
  private static final Set<MessageType> OF_THE_CLUSTER =
      EnumSet.of(MessageType.DIAGNOSE, MessageType.CHANGE_MEMBER, MessageType.UPLOAD);

  /** The requests of a connection that has no login of its own. */
  private static final Set<MessageType> BESIDE =
      EnumSet.of(MessageType.CANCEL, MessageType.RENEW_SESSION, MessageType.PING);

  private final ServedDatabase database;
  private final Caller caller;
  private final String peer;
  private final ClientMode mode;

  /** Null unless the client has logged in as a user. */
  private final KnownPasswords passwords;

  /**
   * Whether a denial of the current request is already in the audit log. A denied request is
   * checked again after this node has caught up with the Raft log, and would otherwise be logged
   * twice.
   */
  private volatile boolean denialLogged;

  /**
   * Whether the current request is an autocommit statement sent without a session. A write sent
   * that way is rejected and then resent with a session, so auditing the first attempt would log
   * the write twice.
   */
  private volatile boolean lacksSession;

  /** Whether these are the permissions inside a SECURITY DEFINER routine. */
  private final boolean asDefiner;

  private Permissions(Permissions client) {
    this.database = client.database;
    this.caller = client.caller;
    this.peer = client.peer;
    this.mode = client.mode;
    this.passwords = client.passwords;
    this.asDefiner = true;
  }

  /** Returns the client's permissions with all rights on tables and routines, and no others. */
  public Permissions asDefiner() {
    return new Permissions(this);
  }

  public Permissions(ServedDatabase database, Caller caller, String peer, ClientMode mode) {
    this.asDefiner = false;
    this.database = database;
    this.caller = caller;
    this.peer = Audit.origin(peer, database);
    this.mode = mode;
    this.passwords = hasPassword() ? new KnownPasswords(caller.verifier()) : null;
  }

  /** Returns the client's current rights, or null if it must log in again. */
  private Rights rights() {
    return switch (caller.kind()) {
      case NODE -> Rights.ALL;
      case ANYBODY -> database.loginRequired() ? null : Rights.ALL;
      case USER -> rightsIn(users());
      case CLUSTER_ADMINISTRATOR -> {
        Rights rights = rightsIn(database.first().users().orElse(Users.NONE));
        yield rights != null && rights.isSuperuser() ? Rights.ALL : null;
      }
    };
  }

  /** Returns null if the client's user was dropped, even if another user has its name now. */
  private Rights rightsIn(Users users) {
    return users.idOf(caller.user()).equals(caller.userId()) ? users.rightsOf(caller.user()) : null;
  }

  /** Returns all users and rights. Each change yields a new instance. */
  Users users() {
    return database.replica().users();
  }

  private boolean hasPassword() {
    return isOfUser() || caller.kind() == Caller.Kind.CLUSTER_ADMINISTRATOR;
  }

  /** Whether the client is one of this database's own users. */
  boolean isOfUser() {
    return caller.kind() == Caller.Kind.USER;
  }

  boolean isOfDefiner() {
    return asDefiner;
  }

  /** Whether the client has these rights now. Writes no audit entry. */
  public boolean allow(RequiredRights required) {
    Rights rights = rights();
    return rights != null && rights.missing(required) == null;
  }

  /** Throws unless the client has these rights now. */
  public void require(RequiredRights required) throws RefusedException {
    Rights rights = rights();
    String missing = rights == null ? "log in first" : rights.missing(required);
    if (missing != null) {
      throw denied(missing, 0);
    }
  }

  public boolean isAdministrator() {
    Rights rights = rights();
    return rights != null && rights.isSuperuser();
  }

  /**
   * Checks at the start of each request that the client may send this type of message. Returns the
   * error for the client, or null if the message is allowed. Does not block.
   */
  public Failure refusal(ClientMessage message) {
    denialLogged = false;
    lacksSession =
        message instanceof ClientMessage.Execute execute
            && execute.transaction() == 0
            && execute.session().isNone();
    Rights rights = rights();
    if (rights == null) {
      // The client must log in again. An UNAVAILABLE failure makes the driver reconnect, and log in
      // if it has credentials.
      return new Failure(
          FailureKind.UNAVAILABLE,
          SqlState.INVALID_AUTHORIZATION.code(),
          hasPassword() ? "the user is gone: log in again" : "the cluster has users now: log in");
    }
    if (caller.isBeside() && !BESIDE.contains(message.type())) {
      return Failures.statement(SqlState.INVALID_AUTHORIZATION, message.type() + " needs a login");
    }
    if (isOfUser() && !database.isFirst() && OF_THE_CLUSTER.contains(message.type())) {
      String why = message.type() + " is for administrators of the first database";
      Audit.denied(caller, peer, why);
      return Failures.statement(SqlState.INSUFFICIENT_PRIVILEGE, why);
    }
    Failure reconnection = mode.reconnection(message);
    if (reconnection != null || rights.isSuperuser()) {
      return reconnection;
    }
    return switch (message.type()) {
      case EXECUTE,
          FETCH,
          CLOSE_CURSOR,
          COMMIT,
          ROLLBACK,
          DESCRIBE,
          CANCEL,
          PING,
          GET_STATUS,
          RESUME,
          OUTCOME,
          OPEN_SESSION,
          CLOSE_SESSION,
          RENEW_SESSION,
          CONFIGURE ->
          null;
      default -> {
        String why = message.type() + " is for nodes and administrators";
        Audit.denied(caller, peer, why);
        yield Failures.statement(SqlState.INSUFFICIENT_PRIVILEGE, why);
      }
    };
  }

  /**
   * Rejects DDL from an unprivileged user before any time is spent on analysis.
   *
   * @param number the zero-based position of the SQL string in the request
   */
  public void checkMayDefine(String sql, int number) throws RefusedException {
    Rights rights = rights();
    String missing = rights == null ? null : rights.missing(RequiredRights.CREATE);
    if (missing != null && StatementAnalyzer.defines(sql)) {
      throw denied(missing, number);
    }
  }

  private void auditDenial(String why) {
    if (!denialLogged) {
      denialLogged = true;
      Audit.denied(caller, peer, why);
    }
  }

  private RefusedException denied(String missing, int number) {
    auditDenial(missing);
    return new RefusedException(
        new Failure(
            FailureKind.STATEMENT,
            SqlState.INSUFFICIENT_PRIVILEGE.code(),
            0,
            missing,
            number,
            0,
            Topology.UNKNOWN));
  }

  /**
   * Checks permissions from cached information only, without calling SQLite. Returns true if all
   * statements are permitted and need no audit log entry. False means that the full check is
   * needed.
   */
  boolean allowAtOnce(List<Analysis> analyses) {
    Rights rights = rights();
    if (rights == null || mode.isLockedOut()) {
      return false;
    }
    if (rights.isSuperuser()) {
      return !logs(analyses);
    }
    for (Analysis analysis : analyses) {
      for (AnalyzedStatement statement : analysis.statements()) {
        RequiredRights required = database.analyzer().requiredIfKnown(statement);
        if (required == null || rights.missing(required) != null || logs(statement)) {
          return false;
        }
      }
    }
    return true;
  }

  /**
   * Checks all statements. May block on the disk.
   *
   * @throws RefusedException if permission is denied for any statement
   */
  public void check(List<Analysis> analyses) throws RefusedException, SQLException {
    for (int i = 0; i < analyses.size(); i++) {
      for (AnalyzedStatement statement : analyses.get(i).statements()) {
        check(statement, i);
        mode.check(statement);
        if (statement.access() != null && statement.access().database() != null) {
          checkInFirstDatabase(statement.access().summary());
        } else if (DatabaseSettings.isChange(statement.sql())) {
          checkFormat("ALTER DATABASE", DatabaseSettings.formatOf(statement.sql()));
          if (DatabaseSettings.isOfCluster(statement.sql())) {
            checkInFirstDatabase(DatabaseSettings.REPLACE_COPIES_AFTER);
          }
        } else if (statement.access() != null) {
          checkFirstHasUsers();
          checkNodesCanLogIn();
        }
        if (logs(statement) && !lacksSession) {
          Audit.changes(
              caller,
              peer,
              statement.access() != null
                  ? statement.access().summary()
                  : StatementStatistics.withoutLiterals(statement.sql()));
        }
      }
    }
  }

  /**
   * Checks that the client may run a statement. May block on disk I/O.
   *
   * @param number the zero-based position of the statement in the request
   * @throws RefusedException if permission is denied
   */
  public void check(AnalyzedStatement statement, int number) throws RefusedException, SQLException {
    check(statement, number, () -> database.analyzer().required(statement));
  }

  /**
   * Checks that the client may run a statement, using the schema of a reader's snapshot.
   *
   * @param schemaVersion the snapshot's schema version
   */
  public void check(AnalyzedStatement statement, int number, SqliteReader reader, int schemaVersion)
      throws RefusedException, SQLException {
    check(
        statement, number, () -> database.analyzer().requiredIn(reader, schemaVersion, statement));
  }

  /** Determines the rights that a statement requires. May block on disk I/O. */
  private interface Requirement {
    RequiredRights find() throws StatementException, SQLException;
  }

  private void check(AnalyzedStatement statement, int number, Requirement requirement)
      throws RefusedException, SQLException {
    Rights rights = rights();
    if (rights == null) {
      throw new RefusedException(
          Failures.statement(SqlState.INVALID_AUTHORIZATION, "log in first"));
    }
    if (statement.access() != null) {
      checkPasswordIsCurrent();
    }
    if (rights.isSuperuser() || (setsOwnPassword(statement) && statement.access().passwordOnly())) {
      return;
    }
    String missing;
    try {
      RequiredRights required = requirement.find();
      missing =
          rights.missing(asDefiner ? new RequiredRights(Map.of(), required.database()) : required);
    } catch (StatementException e) {
      throw new RefusedException(Failures.ofAnalysis(e, number));
    }
    if (missing != null) {
      throw denied(missing, number);
    }
  }

  private void checkPasswordIsCurrent() throws RefusedException {
    Users home = isOfUser() ? users() : database.first().users().orElse(Users.NONE);
    if (hasPassword() && !passwords.contains(home.verifierOf(caller.user()))) {
      auditDenial(AccessStatements.PASSWORD_CHANGED);
      throw refused(SqlState.INVALID_AUTHORIZATION.code(), AccessStatements.PASSWORD_CHANGED);
    }
  }

  /** Makes each change of the client's own password fail if a reset is applied before it. */
  Analysis guardOwnPassword(Analysis analysis) {
    if (!isOfUser() || analysis.statements().stream().noneMatch(this::setsOwnPassword)) {
      return analysis;
    }
    return new Analysis(
        analysis.statements().stream()
            .map(each -> setsOwnPassword(each) ? passwords.compareAndSet(each) : each)
            .toList(),
        analysis.schemaVersion(),
        analysis.schemaDigest(),
        analysis.tableDigests(),
        analysis.textUpdates());
  }

  private boolean setsOwnPassword(AnalyzedStatement statement) {
    return statement.access() != null
        && statement.access().password() != null
        && caller.kind() == Caller.Kind.USER
        && caller.user().equals(statement.access().user());
  }

  private void checkInFirstDatabase(String statement) throws RefusedException {
    if (!database.isFirst()) {
      throw refused(
          SqlState.NOT_IN_PREREQUISITE_STATE.code(),
          statement + " needs a connection to the cluster's first database");
    }
  }

  private void checkFormat(String feature, int format) throws RefusedException {
    if (database.replica().format() < format) {
      throw refused(
          SqlState.NOT_IN_PREREQUISITE_STATE.code(),
          feature
              + " is available when all members run a version that reads format "
              + format
              + "; 'lockstep status' says which do not");
    }
  }

  /** Users of an additional database would protect nothing while nobody has to log in. */
  private void checkFirstHasUsers() throws RefusedException {
    if (database.isFirst() || caller.kind() != Caller.Kind.ANYBODY) {
      return;
    }
    Blocking.join(database.first().catchUp());
    if (database.loginRequired()) {
      throw new RefusedException(Failures.unavailable("the cluster has users now: log in"));
    }
    throw refused(
        SqlState.NOT_IN_PREREQUISITE_STATE.code(),
        "all databases are open to everybody until the first database has users: create a SUPERUSER"
            + " there first");
  }

  /**
   * Refuses to create the first user if the nodes have no credentials. Once a user exists, nodes
   * must also log in to each other.
   */
  private void checkNodesCanLogIn() throws RefusedException {
    if (database.isFirst()
        && !database.replica().users().hasAdministrator()
        && database.topology().members().size() > 1
        && database.options().login().tls() == null
        && database.options().login().clusterSecret() == null) {
      throw refused(
          SqlState.NOT_IN_PREREQUISITE_STATE.code(),
          "the nodes could not ask each other any more when all must log in: start them with"
              + " certificates or a --cluster-secret-file first");
    }
  }

  private static RefusedException refused(String sqlState, String message) {
    return new RefusedException(Failures.statement(sqlState, message));
  }

  private boolean logs(List<Analysis> analyses) {
    if (!hasPassword()) {
      return false;
    }
    for (Analysis analysis : analyses) {
      for (AnalyzedStatement statement : analysis.statements()) {
        if (logs(statement)) {
          return true;
        }
      }
    }
    return false;
  }

  private boolean logs(AnalyzedStatement statement) {
    return statement.access() != null || (statement.kind() == StatementKind.DDL && hasPassword());
  }
}
