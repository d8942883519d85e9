package dev.lockstep.server.execute;

import dev.lockstep.protocol.StatementResult;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.StatementCommand.Kind;
import dev.lockstep.server.legacy.RebuildGuard;
import dev.lockstep.server.state.StateConnection;
import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.access.AccessRow;
import dev.lockstep.sql.runtime.access.Ownership;
import dev.lockstep.sql.runtime.access.Securable;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.feed.FeedReconciliation;
import dev.lockstep.sql.runtime.feed.FeedStatement;
import dev.lockstep.sql.runtime.feed.ReplacedTables;
import dev.lockstep.sql.runtime.function.SettingFunction;
import dev.lockstep.sql.runtime.inverted.InvertedIndex;
import dev.lockstep.sql.runtime.stored.AccessTable;
import dev.lockstep.sql.runtime.stored.DatabaseCatalog;
import dev.lockstep.sql.runtime.stored.DatabaseSettings;
import dev.lockstep.sql.runtime.stored.DefaultPrivileges;
import dev.lockstep.sql.runtime.stored.IndexGuard;
import dev.lockstep.sql.runtime.stored.ObjectTable;
import dev.lockstep.sql.runtime.stored.RoleList;
import dev.lockstep.sql.runtime.stored.SqlMode;
import dev.lockstep.sql.runtime.stored.TemporaryObjects;
import dev.lockstep.sql.runtime.stored.WrittenTexts;
import dev.lockstep.sql.runtime.value.ClockValue;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * Runs the statements that define something: DDL, and changes of feeds, users, databases and
 * settings. Refuses those that would lose rows or lock everybody out.
 */
final class DefinitionRunner {
  private final StateConnection connection;
  private final StatementRunner statements;
  private final ChangeRunner changes;

  /**
   * Holds the table definitions from before the running DDL statement, and updates the change feeds
   * once that statement is done. Null if no feed is affected.
   */
  private FeedReconciliation reconciliation;

  /** Whether the running list of statements has had a definition that the catalog must follow. */
  private boolean hasDefined;

  /** Null unless the running list of format 6 has had a definition, and there are such rows. */
  private DefaultPrivileges defaults;

  /** The role that owns what the running list creates. */
  private String creator = AccessRow.BUILT_IN_OWNER;

  /** Whether the running list may have created or dropped objects since owners were settled. */
  private boolean isUnsettled;

  DefinitionRunner(StateConnection connection, StatementRunner statements, ChangeRunner changes) {
    this.connection = connection;
    this.statements = statements;
    this.changes = changes;
  }

  /** Runs a DDL statement, and adapts the change feeds to the new schema. */
  StatementResult defineAndReconcile(StatementCommand statement, StatementRunner.Run run)
      throws SQLException, StatementException, StatementRefused, RowidCheckNeeded {
    if (!connection.hasAgreedOn(FirstFormat.FEEDS)) {
      return define(statement, run);
    }
    String sql = statement.call().sql();
    connection.defining();
    if (!hasDefined && connection.hasAgreedOn(FirstFormat.STORED_CATALOG)) {
      hasDefined = true;
      // Objects from before the catalog keep their OIDs, whatever this definition does to others.
      watchNewObjects();
      confirmUnusedTimestamps();
    } else if (DefaultPrivileges.isChange(sql) || (defaults != null && AccessTable.isChange(sql))) {
      // The objects so far get the default privileges so far, and a REVOKE must find them.
      reconcileCatalog();
    }
    if (connection.hasAgreedOn(FirstFormat.OWNERS)) {
      prepareOwners(statement);
    }
    if (reconciliation == null) {
      ReplacedTables replaced =
          connection.hasAgreedOn(FirstFormat.FEED_MIGRATIONS)
              ? run.script().watchReplacedTables()
              : null;
      reconciliation = connection.feeds().beforeDefinition(sql, replaced);
    } else {
      reconciliation.continueWith(sql);
    }
    connection.indexBuilds().beforeDefinition(sql);
    StatementResult result =
        FeedStatement.isMeantBy(sql) ? defineFeed(sql, run) : defineWithPostings(statement, run);
    connection.indexBuilds().afterDefinition();
    if (connection.hasAgreedOn(FirstFormat.OWNERS) && sql.startsWith(AccessTable.DELETE_FROM)) {
      requireOwners();
    }
    if (hasDefined && DefaultPrivileges.isChange(sql)) {
      watchNewObjects();
    }
    if (reconciliation != null && reconciliation.endsWith(sql)) {
      reconciliation.finish(ClockValue.millis(run.script().clock()));
      reconciliation = null;
      statements.schemaMayHaveChanged();
      try {
        connection.feeds().checkSequenceTriggers();
      } catch (StatementException e) {
        // Throw StatementRefused instead. On a StatementException the caller advances the statement
        // index, which has already been advanced here, so the error would name the wrong statement.
        throw new StatementRefused(e.error());
      }
    }
    return result;
  }

  private void prepareOwners(StatementCommand statement) throws SQLException, StatementRefused {
    String sql = statement.call().sql();
    Connection sqlite = connection.writer().connection();
    String role = statement.session().settings().get(SettingFunction.CREATOR);
    if (role != null && !role.equals(creator)) {
      // The role may have been dropped since the leader checked its rights.
      if (!role.equals(AccessRow.BUILT_IN_OWNER) && !RoleList.read(sqlite).has(role)) {
        throw new StatementRefused(
            SqlState.UNDEFINED_OBJECT.code(), "role \"%s\" does not exist".formatted(role));
      }
      creator = role;
    }
    if (!Ownership.isUsedBy(sql)) {
      if (sql.equals(Ownership.SETTLE)) {
        settleOwners();
      }
      isUnsettled = true;
    } else if (Ownership.isKept(sqlite)) {
      settleOwners();
    } else {
      // The first user or grant finds all objects with the built-in owner.
      Ownership.settle(sqlite, AccessRow.BUILT_IN_OWNER);
    }
  }

  private void settleOwners() throws SQLException {
    connection.writer().checkTransaction();
    if (isUnsettled && Ownership.isKept(connection.writer().connection())) {
      Ownership.settle(connection.writer().connection(), creator);
    }
    isUnsettled = false;
  }

  /** A view or routine without its owner would have more rights than before. */
  private void requireOwners() throws SQLException, StatementRefused {
    Optional<Securable> orphan = Ownership.orphanIn(connection.writer().connection());
    if (orphan.isPresent()) {
      // REASSIGN OWNED would not help the last administrator.
      if (!connection.cluster().readUsers().hasAdministrator()) {
        throw StatementRefused.noAdministrator();
      }
      throw new StatementRefused(
          SqlState.DEPENDENT_OBJECTS_STILL_EXIST.code(),
          "the role is the owner of %s; run REASSIGN OWNED first, or drop what it owns"
              .formatted(Securable.describe(orphan.get().id())));
    }
  }

  /** Runs an update that the leader has added to a client's DDL. */
  void updateCatalog(String sql) throws SQLException {
    connection.writer().checkTransaction();
    if (Ownership.isUpdate(sql)) {
      if (sql.endsWith(Ownership.SETTLE)) {
        settleOwners();
      } else {
        connection.writer().execute(sql);
      }
    } else if (WrittenTexts.isUpdate(sql)) {
      WrittenTexts.update(connection.writer(), sql);
    } else if (ensureCatalog()) {
      ObjectTable.update(connection.writer().connection(), sql);
      if (defaults != null && sql.equals(ObjectTable.PRUNE)) {
        defaults.forgetDropped();
      } else if (isUnsettled && sql.equals(ObjectTable.PRUNE)) {
        settleOwners();
      }
    }
  }

  /** Gives each object its row in the catalog and its owner. Call after each list of statements. */
  void finish() throws SQLException {
    reconcileCatalog();
    if (isUnsettled) {
      settleOwners();
    }
  }

  private void reconcileCatalog() throws SQLException {
    if (hasDefined && ensureCatalog()) {
      ObjectTable.reconcile(connection.writer().connection());
      if (defaults != null) {
        defaults.grantOnNewObjects();
      }
    }
  }

  private void confirmUnusedTimestamps() throws SQLException {
    if (connection.hasAgreedOn(FirstFormat.UPGRADE_GUARDS)
        && SqlMode.isStandard(connection.writer().connection())) {
      DatabaseSettings.confirmUnusedTimestamps(connection.writer());
    }
  }

  private void watchNewObjects() throws SQLException {
    if (ensureCatalog()
        && connection.hasAgreedOn(FirstFormat.DEFAULT_PRIVILEGES)
        && !connection.hasAgreedOn(FirstFormat.OWNERS)) {
      defaults = DefaultPrivileges.watch(connection.writer().connection());
    }
  }

  /**
   * Creates the stored catalog if it is missing. Returns false in SQLite's mode, which has none.
   */
  private boolean ensureCatalog() throws SQLException {
    connection.writer().checkTransaction();
    boolean isStandard = SqlMode.isStandard(connection.writer().connection());
    if (isStandard) {
      ObjectTable.create(connection.writer());
    }
    return isStandard;
  }

  private StatementResult defineFeed(String sql, StatementRunner.Run run)
      throws SQLException, StatementException {
    beginStatement(run.script());
    FeedStatement.parse(sql)
        .define(
            connection.writer().connection(), connection.hasAgreedOn(FirstFormat.FEED_MIGRATIONS));
    run.advance();
    return StatementResult.ofCounts(0);
  }

  /** Sets the clock and the seed for a definition that SQLite does not run itself. */
  private void beginStatement(ScriptContext script) {
    connection.writer().beginStatement(script.clock(), script.seed(), script.nextStatement());
  }

  /** Runs a definition, and then creates and drops the postings of inverted indexes to match. */
  private StatementResult defineWithPostings(StatementCommand statement, StatementRunner.Run run)
      throws SQLException, StatementException, StatementRefused, RowidCheckNeeded {
    if (!connection.hasAgreedOn(FirstFormat.INVERTED_INDEXES)) {
      return define(statement, run);
    }
    String sql = statement.call().sql();
    List<InvertedIndex> renamed = connection.invertedIndexes().beforeDefinition(sql);
    StatementResult result = define(statement, run);
    if (connection.invertedIndexes().afterDefinition(sql, renamed)) {
      statements.schemaMayHaveChanged();
    }
    return result;
  }

  private StatementResult define(StatementCommand statement, StatementRunner.Run run)
      throws SQLException, StatementException, StatementRefused, RowidCheckNeeded {
    String sql = statement.call().sql();
    if (IndexGuard.isStale(sql, connection.writer().connection())
        || (connection.hasAgreedOn(FirstFormat.ROLES)
            && RoleList.isStale(sql, connection.writer().connection()))) {
      throw SchemaGuard.stale();
    }
    if (connection.indexBuilds().adopt(sql)) {
      run.advance();
      // Feeds record the new index with this statement's time and transaction.
      beginStatement(run.script());
      statements.schemaMayHaveChanged();
      return StatementResult.ofCounts(0);
    }
    run.script().hasTemporaryObjects |= TemporaryObjects.createsMarker(sql);
    if (AccessTable.mustRemove(sql)) {
      return removeUser(statement, run);
    }
    if (DatabaseCatalog.isChange(sql) && connection.hasAgreedOn(FirstFormat.FURTHER_DATABASES)) {
      DatabaseCatalog.createTable(connection.writer());
    }
    if (DatabaseSettings.isChange(sql) && connection.hasAgreedOn(FirstFormat.DATABASE_SETTINGS)) {
      connection.defining();
      DatabaseSettings.createTable(connection.writer());
    }
    if (connection.hasAgreedOn(FirstFormat.DROP_GUARD)) {
      if (DatabaseSettings.isSwitch(sql)) {
        DatabaseSettings.storeDefaultsIfNew(connection.writer(), connection.readFormat());
      }
      return defineGuarded(statement, run);
    }
    RebuildGuard guard = run.script().rebuilds();
    RebuildGuard.Before before = guard.before(connection, sql, run.script().statementsRun());
    StatementResult result = changes.runCaptured(statement, run);
    String rebuilt =
        before == null ? null : guard.check(connection, before, run.totalChangesBefore());
    if (rebuilt != null) {
      throw StatementRefused.rebuildLosesRows(rebuilt);
    }
    return result;
  }

  private StatementResult defineGuarded(StatementCommand statement, StatementRunner.Run run)
      throws SQLException, StatementException, StatementRefused, RowidCheckNeeded {
    if (!connection.writer().enforcesForeignKeys()) {
      return changes.runCaptured(statement, run);
    }
    DropGuard guard = run.script().guardDrops(connection.writer());
    DropGuard.Change change = guard.beforeDefinition(statement.call().sql());
    StatementResult result = changes.runCaptured(statement, run);
    if (change != null) {
      run.warn(guard.afterDefinition(change));
    }
    return result;
  }

  private StatementResult removeUser(StatementCommand statement, StatementRunner.Run run)
      throws SQLException, StatementRefused, RowidCheckNeeded {
    int before = AccessRow.readAll(connection.writer().connection()).size();
    StatementResult result = statements.run(statement, run);
    if (AccessRow.readAll(connection.writer().connection()).size() == before) {
      throw StatementRefused.noSuchUser();
    }
    return result;
  }

  /**
   * Rejects a change of users that would leave the cluster without an administrator. The check must
   * run at apply time, when the resulting set of users is known.
   */
  void checkAdministrator(List<StatementCommand> list) throws SQLException, StatementRefused {
    for (StatementCommand statement : list) {
      if (statement.kind() == Kind.DEFINITION && AccessTable.isChange(statement.call().sql())) {
        if (!connection.cluster().readUsers().hasAdministrator()) {
          throw StatementRefused.noAdministrator();
        }
        return;
      }
    }
  }

  /** Turns the reports for AFTER triggers off before a series of definitions, and on after it. */
  void reportRowEvents(boolean on) throws SQLException {
    if (!connection.hasAgreedOn(FirstFormat.PROGRAMS)) {
      return;
    }
    connection.writer().checkTransaction();
    connection.defining();
    if (on) {
      connection.rowEvents().install();
    } else {
      connection.rowEvents().remove();
    }
  }

  /** Forgets an unfinished definition. Call after each list of statements, also a failed one. */
  void reset() {
    hasDefined = false;
    defaults = null;
    creator = AccessRow.BUILT_IN_OWNER;
    isUnsettled = false;
    reconciliation = null;
  }
}
