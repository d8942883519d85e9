package dev.lockstep.server.step;

import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.keys.KeyedStep;
import dev.lockstep.server.keys.RowidAllocator;
import dev.lockstep.server.query.BatchAnalysis;
import dev.lockstep.server.query.Permissions;
import dev.lockstep.server.query.Plan;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.Request;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.transaction.ActiveTransaction;
import dev.lockstep.server.transaction.LockWaitException;
import dev.lockstep.server.transaction.TransactionLostException;
import dev.lockstep.sql.analysis.StatementAnalyzer;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.rows.KeyedInsert;
import dev.lockstep.sql.rows.RowAccesses;
import dev.lockstep.sql.statement.Analysis;
import java.sql.SQLException;
import java.util.List;

/**
 * Plans the requests of read-write transactions, and decides who generates their keys. Thread-safe.
 */
final class StepPlanner {
  private final ServedDatabase database;
  private final Permissions permissions;

  StepPlanner(ServedDatabase database, Permissions permissions) {
    this.database = database;
    this.permissions = permissions;
  }

  /** Plans a request under the schema that the transaction sees, and checks its permissions. */
  Plan plan(Execute execute, OpenTransaction transaction)
      throws TransactionLostException, LockWaitException, RefusedException, SQLException {
    BatchAnalysis.Analyzer<TransactionLostException, LockWaitException> analyzer =
        texts -> transaction.active().schema().analyze(database.analyzer(), texts);
    List<Analysis> analyses =
        new BatchAnalysis<>(database, permissions, analyzer).of(execute.calls());
    Plan plan = planOf(execute, analyses);
    transaction.writes().add(analyses);
    return plan;
  }

  private Plan planOf(Execute execute, List<Analysis> analyses) throws RefusedException {
    return Plan.of(execute, analyses, Plan.Purpose.TRANSACTION)
        .forFormat(database.replica().format());
  }

  /**
   * The result of planning a single-statement request before it runs, which shows whether sequence
   * values must be reserved for it. The plan is based on the committed schema.
   */
  record EarlyPlan(Analysis analysis, Plan plan) {}

  /**
   * Plans a simple single-statement request before it runs. Returns null for any other request, and
   * on an error, which is reported later when the request runs.
   */
  EarlyPlan planEarly(Request request, Execute execute, ActiveTransaction active) {
    String text = execute.calls().get(0).sql();
    StatementAnalyzer analyzer = database.analyzer();
    boolean isNew = analyzer.cached(text) == null;
    if (execute.calls().size() > 1
        || text.length() > RowAccesses.CHARACTERS_MAX
        || active.definesSchema()
        || (isNew && StatementAnalyzer.defines(text))) {
      return null;
    }
    if (isNew) {
      active.beginAnalysis();
    }
    try {
      Analysis analysis = analyzer.analyze(text, () -> request.isOver() ? 0 : Long.MAX_VALUE);
      return analysis.statements().size() != 1 || analysis.statements().get(0).access() != null
          ? null
          : new EarlyPlan(analysis, planOf(execute, List.of(analysis)));
    } catch (StatementException | RefusedException | SQLException e) {
      return null;
    } finally {
      if (isNew) {
        active.endAnalysis();
      }
    }
  }

  /**
   * Whether the leader, rather than SQLite, should generate the primary keys for this INSERT. That
   * is needed if the client reads the key, or if the leader is already generating keys for the same
   * table.
   */
  boolean drawsKeys(Plan plan) throws SQLException {
    Plan.Statement only = plan.soleInsert();
    RowidAllocator keys = database.transactions().keys();
    boolean isRead =
        only != null
            && (only.analyzed().returnsRows()
                || database.transactions().policy().isKeyAsked(only.analyzed().sql()));
    if (only == null || (!isRead && keys.isEmpty())) {
      return false;
    }
    KeyedInsert insert = keyedInsertOf(only);
    return insert != null && (isRead || keys.has(insert.table()));
  }

  /** Learns which INSERTs are followed by {@code last_insert_rowid()}, as those of jOOQ are. */
  void noteAskedKeys(Plan plan, OpenTransaction transaction) {
    for (Plan.Statement statement : plan.statements()) {
      if (statement.analyzed().usesLastInsertRowid()
          && statement.analyzed().returnsRows()
          && transaction.lastInsert != null) {
        database.transactions().policy().noteKeyAsked(transaction.lastInsert);
      }
      if (statement.analyzed().insertTarget() != null) {
        transaction.lastInsert = statement.analyzed().sql();
      }
    }
  }

  /**
   * Wraps an INSERT so that the leader generates its primary keys. Returns null if the statement or
   * schema does not allow that.
   *
   * @param given the first key if a previous leader already allocated the keys, otherwise 0
   */
  KeyedStep keyed(Plan plan, List<StatementCommand> commands, long given) throws SQLException {
    Plan.Statement only = plan.soleInsert();
    KeyedInsert insert = only == null ? null : keyedInsertOf(only);
    if (insert == null) {
      return null;
    }
    StatementCommand command =
        commands.get(0).withTableDigest(insert.keyDigest(), database.replica().format());
    return new KeyedStep(command, insert, given);
  }

  private KeyedInsert keyedInsertOf(Plan.Statement statement) throws SQLException {
    KeyedInsert insert =
        database.analyzer().rowAccess(statement.analyzed().withoutTriggers()).keyedInsert();
    return insert != null && insert.lacksKeys(statement.call().parameterRows()) ? insert : null;
  }
}
