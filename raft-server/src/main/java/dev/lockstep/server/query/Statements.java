package dev.lockstep.server.query;

import dev.lockstep.protocol.ClientMessage.Describe;
import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.Request;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.pipeline.statement.Analysis;
import dev.lockstep.sql.pipeline.statement.Explanation;
import dev.lockstep.sql.runtime.connection.Cancellation;
import dev.lockstep.sql.runtime.connection.SqliteReader;
import dev.lockstep.sql.runtime.error.StatementException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Analyzes, authorizes and plans the statements of one connection. Thread-safe. */
public final class Statements {
  private static final Logger LOG = LoggerFactory.getLogger(Statements.class);

  private final ServedDatabase database;
  private final Permissions permissions;
  private final Freshness freshness;
  private final ClientTraits traits;

  public Statements(
      ServedDatabase database, Permissions permissions, Freshness freshness, ClientTraits traits) {
    this.traits = traits;
    this.database = database;
    this.permissions = permissions;
    this.freshness = freshness;
  }

  /**
   * Plans a request from cached analyses, without calling SQLite. Returns null if something is not
   * cached or the request might be rejected; the caller must then plan it in the normal, blocking
   * way.
   */
  public Plan knownPlan(Execute execute) {
    TypedAnalysis typed = new TypedAnalysis(traits, execute);
    List<Analysis> analyses = new ArrayList<>(execute.calls().size());
    for (StatementCall call : execute.calls()) {
      Analysis analysis = typed.cached(call);
      if (analysis == null) {
        return null;
      }
      analyses.add(analysis);
    }
    if (!permissions.allowAtOnce(analyses, execute.settings())
        || BatchAnalysis.hasCallAfterDefinition(analyses)) {
      return null;
    }
    try {
      Plan plan = Planner.of(execute, analyses, Plan.Purpose.AUTOCOMMIT, traits);
      checkExplained(plan);
      return plan;
    } catch (RefusedException e) {
      return null;
    }
  }

  /** Analyzes, authorizes and plans a request. Blocks. */
  public Plan plan(Request request, Execute execute, Plan.Purpose purpose) throws RefusedException {
    return confirmed(
        request,
        fresh -> {
          Plan plan = analyze(execute, purpose, patienceOf(request));
          if (!fresh) {
            checkExplained(plan);
          }

          ModeAnswers.attach(request, plan);
          return plan;
        });
  }

  /** Describes a statement's parameters and columns. Blocks. */
  public ServerMessage describe(Request request, Describe describe) throws RefusedException {
    return confirmed(request, fresh -> described(describe, patienceOf(request)));
  }

  /** A task that returns a result, or throws if the request must be rejected. */
  private interface Work<T> {
    /**
     * Runs the task.
     *
     * @param fresh whether this node has applied all entries committed before the request arrived
     */
    T run(boolean fresh) throws RefusedException, SQLException;
  }

  /**
   * Throws if an EXPLAIN LOCKSTEP in the plan would report its statement as invalid. That verdict
   * may be due to a stale schema on this node. Throwing makes the caller catch up with the log and
   * analyze the statement again.
   */
  private static void checkExplained(Plan plan) throws RefusedException {
    for (Plan.Statement statement : plan.statements()) {
      Explanation explanation = statement.analyzed().explanation();
      if (explanation != null && explanation.refusal() != null) {
        throw new RefusedException(Failures.statement(explanation.refusal(), 0));
      }
    }
  }

  /**
   * Runs {@code work}. If it rejects the request, waits until this node has applied all committed
   * log entries, and runs it once more. The first run may have failed only because this node did
   * not yet know a newly created table.
   */
  private <T> T confirmed(Request request, Work<T> work) throws RefusedException {
    for (boolean fresh = false; ; fresh = true) {
      try {
        return work.run(fresh);
      } catch (RefusedException e) {
        request.check();
        if (fresh || e.failure().kind() == FailureKind.BUSY) {
          throw e;
        }
      } catch (SQLException e) {
        LOG.error("the analysis of a statement failed", e);
        database.replica().readFailed(e);
        throw new RefusedException(
            Failures.unavailable("the analysis failed on this node: " + e.getMessage()));
      }
      freshness.awaitCommitted(request);
    }
  }

  /**
   * Returns a {@code Cancellation} that stops SQL analysis once the request has been aborted or
   * answered.
   */
  private static Cancellation patienceOf(Request request) {
    return () -> request.isOver() ? 0 : Long.MAX_VALUE;
  }

  /**
   * Analyzes and plans a request. May block on the disk.
   *
   * @param patience cancels the analysis when the request is over
   */
  public Plan analyze(Execute execute, Plan.Purpose purpose, Cancellation patience)
      throws RefusedException, SQLException {
    BatchAnalysis<RuntimeException, RuntimeException> batch =
        new BatchAnalysis<>(
            traits, permissions, texts -> traits.analyzer(execute).analyzeBatch(texts, patience));
    return Planner.of(execute, batch.of(execute), purpose, traits);
  }

  /**
   * Returns a plan that is valid for the schema in the given SQLite connection's snapshot,
   * analyzing the statements again if necessary.
   *
   * @param schemaVersion the snapshot's schema version
   * @param plan an existing plan or null; reused if its schema version matches, as it nearly always
   *     does
   * @throws RefusedException if a statement is invalid or not allowed under that schema
   */
  Plan under(
      int schemaVersion, Plan plan, SqliteReader reader, Execute execute, Plan.Purpose purpose)
      throws RefusedException, SQLException {
    if (plan != null && plan.schemaVersion() == schemaVersion) {
      return plan;
    }
    List<Analysis> analyses = new ArrayList<>(execute.calls().size());
    TypedAnalysis typed = new TypedAnalysis(traits, execute);
    StatementAnalyzer analyzer = traits.analyzer(execute);
    for (StatementCall call : execute.calls()) {
      try {
        analyses.add(
            typed.<RuntimeException, RuntimeException>of(
                call, text -> under(schemaVersion, reader, text, analyzer)));
      } catch (StatementException e) {
        throw new RefusedException(Failures.ofAnalysis(e, analyses.size()));
      }
    }
    Plan there = Planner.of(execute, analyses, purpose, traits);
    if (there.writes()) {
      throw new RefusedException(
          Failures.unavailable("the statement writes since the schema has changed"));
    }
    return there;
  }

  private static Analysis under(
      int schemaVersion, SqliteReader reader, String sql, StatementAnalyzer analyzer)
      throws StatementException, SQLException {
    try {
      Analysis present = analyzer.analyze(sql);
      if (present.schemaVersion() == schemaVersion || reader.showsSystem()) {
        return present;
      }
    } catch (StatementException e) {
      if (reader.showsSystem()) {
        throw e;
      }
      // The statement is invalid in the latest schema, but may be valid in the snapshot's older
      // schema, which is tried below.
    }
    return analyzer.analyzeIn(reader, sql);
  }

  /**
   * Describes a statement's parameters and columns, using the schema in the given SQLite
   * connection's snapshot.
   */
  public ServerMessage.Described describedUnder(
      int schemaVersion, SqliteReader reader, Describe describe)
      throws RefusedException, SQLException {
    try {
      StatementAnalyzer analyzer = traits.analyzer(describe.settings());
      Analysis analysis = under(schemaVersion, reader, describe.sql(), analyzer);
      return Descriptions.of(
          analysis.schemaVersion() == analyzer.schemaVersion() || reader.showsSystem()
              ? analyzer.describe(describe.sql(), describe.statement())
              : analyzer.describeIn(reader, describe.sql(), describe.statement()));
    } catch (StatementException e) {
      throw new RefusedException(Failures.ofAnalysis(e, 0));
    }
  }

  private ServerMessage.Described described(Describe describe, Cancellation patience)
      throws RefusedException, SQLException {
    try {
      return Descriptions.of(
          traits
              .analyzer(describe.settings())
              .describe(describe.sql(), describe.statement(), patience));
    } catch (StatementException e) {
      throw new RefusedException(Failures.ofAnalysis(e, 0));
    }
  }
}
