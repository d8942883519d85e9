package dev.lockstep.server.transaction;

import dev.lockstep.server.apply.WriterAccess;
import dev.lockstep.server.execute.Interrupted;
import dev.lockstep.server.transaction.script.QuerySource;
import dev.lockstep.server.transaction.script.SchemaDependencies;
import dev.lockstep.server.transaction.script.Translation;
import dev.lockstep.server.transaction.state.LockWaitException;
import dev.lockstep.server.transaction.state.SchemaChange;
import dev.lockstep.server.transaction.state.TransactionLostException;
import dev.lockstep.sql.facts.rows.SerialInsert;
import dev.lockstep.sql.pipeline.RightsFacts;
import dev.lockstep.sql.pipeline.SchemaDescriber;
import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.pipeline.statement.Analysis;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.DescribedStatement;
import dev.lockstep.sql.routine.step.StepClient;
import dev.lockstep.sql.runtime.access.AccessList;
import dev.lockstep.sql.runtime.connection.Cancellation;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.error.SqlError;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import java.sql.SQLException;
import java.util.List;

/**
 * The schema as a transaction sees it, including its uncommitted DDL. Confined to the thread that
 * runs the transaction.
 */
public final class TransactionSchema {
  private final WriterAccess access;
  private final ActiveTransaction transaction;
  private final SchemaDependencies dependencies;

  TransactionSchema(
      ActiveTransaction transaction, WriterAccess access, SchemaDependencies dependencies) {
    this.dependencies = dependencies;
    this.access = access;
    this.transaction = transaction;
  }

  /**
   * Analyzes a batch against the schema that the transaction sees. After DDL in the transaction,
   * this needs the write connection and may wait for it.
   *
   * @throws StatementException if a statement is invalid or not allowed; the transaction stays open
   * @throws SQLException if a failure local to this node occurs
   */
  public List<Analysis> analyze(StatementAnalyzer analyzer, List<String> texts)
      throws TransactionLostException, LockWaitException, StatementException, SQLException {
    if (transaction.definesSchema()) {
      return inside(writer -> analyzer.analyzeBatchOn(writer.connection(), texts));
    }
    return analyzer.analyzeBatch(texts, Cancellation.ENDLESS);
  }

  /** Returns the roles and rights that the transaction sees, given the committed ones. */
  public AccessList access(AccessList committed)
      throws TransactionLostException, LockWaitException, StatementException, SQLException {
    return transaction.definesSchema()
        ? inside(writer -> AccessList.read(writer.connection()))
        : committed;
  }

  /** Returns the rights that the transaction sees, or null if they are the committed ones. */
  public RightsFacts ownRights(StatementAnalyzer analyzer, List<AnalyzedStatement> statements)
      throws TransactionLostException, LockWaitException, StatementException, SQLException {
    return transaction.definesSchema()
        ? inside(writer -> analyzer.rightsOn(writer.connection(), statements))
        : null;
  }

  /** Answers a routine's question about the schema that the transaction sees. */
  public <T> T lookUp(StatementAnalyzer analyzer, StepClient.Lookup<T> lookup)
      throws TransactionLostException, LockWaitException, StatementException, SQLException {
    return transaction.definesSchema()
        ? inside(writer -> analyzer.lookUpWith(writer, lookup))
        : analyzer.lookUp(lookup);
  }

  /** Like {@link StatementAnalyzer#serial}, after DDL in the transaction. */
  public SerialInsert serial(AnalyzedStatement insert)
      throws TransactionLostException, LockWaitException, StatementException, SQLException {
    return inside(
        writer -> SerialInsert.of(insert.sql(), transaction.keys().schemaOn(writer.connection())));
  }

  /** Begins to plan a request, and returns the version of the committed schema at that time. */
  public int beginPlan(StatementAnalyzer analyzer) {
    dependencies.beginPlan();
    return transaction.definesSchema() ? access.schema().version() : analyzer.schemaVersion();
  }

  /**
   * Notes how to translate the planned request again.
   *
   * @param version the version of the committed schema for which {@code first} was made
   */
  public void plan(
      StatementAnalyzer analyzer,
      Translation.Translator translator,
      int version,
      Translation first) {
    dependencies.plan(
        new QuerySource(
            dependencies, analyzer, translator, transaction.definesSchema(), version, first));
  }

  /** Returns the part of another client's DDL in the conflict that has ended the transaction. */
  public SchemaChange partInConflict() {
    return dependencies.partInConflict();
  }

  /** Notes that the planned INSERT gets a drawn key, whose column has this digest. */
  public void dependOnKey(int keyDigest) {
    dependencies.dependOnKey(keyDigest);
  }

  /**
   * Returns the parameter and column types of one statement, under the schema that the transaction
   * sees.
   */
  public DescribedStatement describe(StatementAnalyzer analyzer, String sql, int number)
      throws TransactionLostException, LockWaitException, StatementException, SQLException {
    if (!transaction.definesSchema()) {
      return analyzer.describe(sql, number);
    }
    // Copy the uncommitted schema while inside() holds the write connection's lock. Infer the types
    // afterwards, so that the inference does not block other writes.
    try (SchemaDescriber describer = inside(writer -> analyzer.describerWith(writer, sql))) {
      return describer.describe(number);
    }
  }

  /**
   * An SQL analysis that runs on the write connection, where the transaction's uncommitted DDL is
   * visible.
   */
  private interface Question<T> {
    T ask(SqliteWriter writer) throws StatementException, SQLException;
  }

  private <T> T inside(Question<T> question)
      throws TransactionLostException, LockWaitException, StatementException, SQLException {
    StatementException[] refused = new StatementException[1];
    T answer;
    try {
      answer =
          transaction
              .statements()
              .inOwnState(
                  List.of(),
                  () -> {
                    try {
                      return question.ask(access.connection().writer());
                    } catch (StatementException e) {
                      refused[0] = e;
                      return null;
                    }
                  });
    } catch (Interrupted e) {
      throw new StatementException(
          new SqlError(SqlState.QUERY_CANCELED, 0, "the statement was cancelled"));
    }
    if (refused[0] != null) {
      throw refused[0];
    }
    return answer;
  }
}
