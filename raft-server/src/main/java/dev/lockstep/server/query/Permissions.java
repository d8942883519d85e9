package dev.lockstep.server.query;

import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.MessageType;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.SessionSettings;
import dev.lockstep.protocol.Topology;
import dev.lockstep.server.access.Users;
import dev.lockstep.server.log.Blocking;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.sql.pipeline.AccessStatements;
import dev.lockstep.sql.pipeline.RightsFacts;
import dev.lockstep.sql.pipeline.statement.AccessChange;
import dev.lockstep.sql.pipeline.statement.Actor;
import dev.lockstep.sql.pipeline.statement.Analysis;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.RequiredRights;
import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.access.AccessList;
import dev.lockstep.sql.runtime.access.AccessRow;
import dev.lockstep.sql.runtime.access.Privilege;
import dev.lockstep.sql.runtime.access.Rights;
import dev.lockstep.sql.runtime.access.Securable;
import dev.lockstep.sql.runtime.connection.SqliteReader;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.DatabaseSettings;
import dev.lockstep.sql.syntax.text.StatementKind;
import java.sql.SQLException;
import java.util.EnumSet;
import java.util.List;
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

  private final SessionUser user;
  private final ClientTraits traits;

  /** Null unless these are the permissions inside a SECURITY DEFINER routine of this owner. */
  private final String definer;

  /**
   * With whose rights a request runs.
   *
   * @param role that of SET ROLE, or of the innermost definer that a role owns; or null
   * @param definer the owner of the innermost SECURITY DEFINER routine, or null
   */
  record Acting(String role, String definer) {}

  private Permissions(Permissions client, String definer) {
    this.database = client.database;
    this.caller = client.caller;
    this.peer = client.peer;
    this.mode = client.mode;
    this.passwords = client.passwords;
    this.user = client.user;
    this.traits = client.traits;
    this.definer = definer;
  }

  /**
   * Returns the permissions for the statements of a SECURITY DEFINER routine. They trust the
   * setting {@code role}, which must name the owner unless that is the built-in one.
   */
  public Permissions asDefiner(String owner) {
    return new Permissions(this, owner);
  }

  public Permissions(
      ServedDatabase database, Caller caller, String peer, ClientMode mode, ClientTraits traits) {
    this.definer = null;
    this.database = database;
    this.caller = caller;
    this.user = new SessionUser(database, caller);
    this.traits = traits;
    this.peer = Audit.origin(peer, database);
    this.mode = mode;
    this.passwords = hasPassword() ? new KnownPasswords(caller.verifier()) : null;
  }

  /** Whether a client that has logged in has the privilege CONNECT. */
  public static boolean mayConnect(ServedDatabase database, Caller caller) {
    Rights rights = new SessionUser(database, caller).rights();
    return rights == null || rights.has(Privilege.CONNECT, Securable.DATABASE);
  }

  private Rights rights() {
    return user.rights();
  }

  /** Returns the committed roles and rights. Each change yields a new instance. */
  public AccessList access() {
    return user.access();
  }

  Acting acting(SessionSettings changed) {
    return new Acting(traits.role(changed), definer);
  }

  private Rights rightsOf(Acting acting, AccessList access) throws RefusedException {
    Rights own = user.rights(access);
    if (acting.definer() == null) {
      return acting.role() == null ? own : user.rightsAs(acting.role(), access);
    }
    Rights rights = acting.role() == null ? own : Actor.rightsOfOwner(acting.role(), own, access);
    return acting.definer().equals(AccessRow.BUILT_IN_OWNER) ? rights.usingAll() : rights;
  }

  /** Whether a request needs no check, because neither it nor any owner can lack a right. */
  private static boolean hasAll(Rights rights, AccessList access) {
    return rights.isSuperuser() && !access.hasLimitedOwners();
  }

  /** Whether the check of a request depends on the objects that it uses, and on their rights. */
  public boolean dependsOnObjects(SessionSettings changed) {
    Rights rights = rights();
    return rights != null
        && (rights.isLimited() || traits.role(changed) != null || access().hasLimitedOwners());
  }

  private boolean hasPassword() {
    return isOfUser() || caller.kind() == Caller.Kind.CLUSTER_ADMINISTRATOR;
  }

  /** Whether the client is one of this database's own users. */
  boolean isOfUser() {
    return user.isLocal();
  }

  /** Whether the client's user has these rights now. Writes no audit entry. */
  public boolean allow(RequiredRights required) {
    Rights rights = rights();
    return rights != null && required.denial(rights, access()) == null;
  }

  boolean meets(RequiredRights.Demand demand, Acting acting, AccessList access) {
    try {
      return demand.denial(rightsOf(acting, access), access) == null;
    } catch (RefusedException lacksRole) {
      return false;
    }
  }

  /** Throws unless a request with these settings has some rights. */
  public void require(RequiredRights required, SessionSettings changed, AccessList access)
      throws RefusedException {
    require(required, 0, rightsOf(acting(changed), access), access);
  }

  private void require(RequiredRights required, int number, Rights rights, AccessList access)
      throws RefusedException {
    String denial = required.denial(rights, access);
    if (denial != null) {
      throw denied(denial, number);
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
  boolean allowAtOnce(List<Analysis> analyses, SessionSettings changed) {
    AccessList access = access();
    Rights rights;
    try {
      rights = rightsOf(acting(changed), access);
    } catch (RefusedException e) {
      return false;
    }
    if (mode.isLockedOut()) {
      return false;
    } else if (hasAll(rights, access)) {
      return !logs(analyses);
    }
    for (Analysis analysis : analyses) {
      for (AnalyzedStatement statement : analysis.statements()) {
        RequiredRights required = database.analyzer().requiredIfKnown(statement);
        if (required == null || required.denial(rights, access) != null || logs(statement)) {
          return false;
        }
      }
    }
    return true;
  }

  /**
   * Checks all statements. May block on the disk.
   *
   * @param own what the request sees in place of the committed state, or null
   * @throws RefusedException if permission is denied for any statement
   */
  public void check(List<Analysis> analyses, SessionSettings changed, RightsFacts own)
      throws RefusedException, SQLException {
    Acting acting = acting(changed);
    for (int i = 0; i < analyses.size(); i++) {
      for (AnalyzedStatement statement : analyses.get(i).statements()) {
        check(statement, i, acting, own);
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
          if (statement.access().traits().contains(AccessChange.Trait.NEEDS_OWNERS)) {
            checkFormat(statement.access().summary(), FirstFormat.OWNERS);
          }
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
   * Checks one statement. May block on disk I/O.
   *
   * @param number the zero-based position of the statement in the request
   * @param own what the statement sees in place of the committed state, or null
   */
  void check(AnalyzedStatement statement, int number, Acting acting, RightsFacts own)
      throws RefusedException, SQLException {
    AccessList access = own == null ? access() : own.access();
    Rights rights = rightsOf(acting, access);
    if (statement.access() != null) {
      checkPasswordIsCurrent();
    }
    // The definer of another role must not change its caller's password.
    boolean actsForClient = acting.definer() == null || acting.role() == null;
    if (hasAll(rights, access)
        || (actsForClient && setsOwnPassword(statement) && statement.access().passwordOnly())) {
      return;
    }
    try {
      RequiredRights required =
          own == null ? database.analyzer().required(statement) : own.required().get(statement);
      require(required, number, rights, access);
    } catch (StatementException e) {
      throw new RefusedException(Failures.ofAnalysis(e, number));
    }
  }

  /**
   * Checks a statement for a reader's snapshot. If that has another schema, a name may mean another
   * object there, so the snapshot's rights must allow the statement as well as the present ones.
   */
  void check(
      AnalyzedStatement statement,
      int number,
      SessionSettings changed,
      SqliteReader reader,
      int schemaVersion)
      throws RefusedException, SQLException {
    Acting acting = acting(changed);
    if (database.analyzer().schemaVersion() == schemaVersion || !dependsOnObjects(changed)) {
      check(statement, number, acting, null);
      return;
    }
    RightsFacts then = database.analyzer().rightsOn(reader.connection(), List.of(statement));
    check(statement, number, acting, then);
    check(statement, number, acting, new RightsFacts(access(), then.required()));
  }

  private void checkPasswordIsCurrent() throws RefusedException {
    Users home =
        isOfUser() ? database.replica().users() : database.first().users().orElse(Users.NONE);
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
      throw lacksFormat(feature, format);
    }
  }

  static RefusedException lacksFormat(String feature, int format) {
    return refused(
        SqlState.NOT_IN_PREREQUISITE_STATE.code(),
        feature
            + " is available when all members run a version that reads format "
            + format
            + "; 'lockstep status' says which do not");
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
