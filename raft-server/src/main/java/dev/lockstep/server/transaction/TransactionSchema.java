package dev.lockstep.server.transaction;

import dev.lockstep.server.apply.WriterAccess;
import dev.lockstep.server.execute.Interrupted;
import dev.lockstep.sql.analysis.SchemaDescriber;
import dev.lockstep.sql.analysis.StatementAnalyzer;
import dev.lockstep.sql.error.SqlError;
import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.runtime.connection.Cancellation;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.statement.Analysis;
import dev.lockstep.sql.statement.DescribedStatement;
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
      return inside(writer -> analyzer.analyzeBatchWith(writer, texts));
    }
    List<Analysis> analyses = analyzer.analyzeBatch(texts, Cancellation.ENDLESS);
    // Further texts follow DDL, whose digest of the schema covers them.
    dependencies.plan(analyses.get(0));
    return analyses;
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
