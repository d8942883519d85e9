package dev.lockstep.server.transaction;

import dev.lockstep.sql.Analysis;
import dev.lockstep.sql.DescribedStatement;
import dev.lockstep.sql.SchemaDescriber;
import dev.lockstep.sql.SqliteWriter;
import dev.lockstep.sql.StatementAnalyzer;
import dev.lockstep.sql.StatementException;
import java.sql.SQLException;

/** The schema as a transaction sees it, with its own DDL. For the thread that works on it. */
public final class OwnSchema {
  private final TransactionRegistry registry;
  private final ProvisionalTransaction transaction;

  OwnSchema(TransactionRegistry registry, ProvisionalTransaction transaction) {
    this.registry = registry;
    this.transaction = transaction;
  }

  /**
   * What a text's statements do. Blocks like a step.
   *
   * @throws StatementException if a statement is wrong or refused; the transaction goes on
   * @throws SQLException a fault of this node
   */
  public Analysis analyze(StatementAnalyzer analyzer, String sql)
      throws TransactionLostException, StatementException, SQLException {
    return seesOwnDefinitions()
        ? inside(writer -> analyzer.analyzeWith(writer, sql))
        : analyzer.analyze(sql);
  }

  /** The types of one statement of a text, as {@link #analyze} tells what it does. */
  public DescribedStatement describe(StatementAnalyzer analyzer, String sql, int number)
      throws TransactionLostException, StatementException, SQLException {
    if (!seesOwnDefinitions()) {
      return analyzer.describe(sql, number);
    }
    // The writer is not held while types are found.
    try (SchemaDescriber describer = inside(writer -> analyzer.describerWith(writer, sql))) {
      return describer.describe(number);
    }
  }

  private boolean seesOwnDefinitions() {
    return transaction.definesSchema() && registry.isActive(transaction);
  }

  /** What is asked of the schema that the transaction has made. */
  private interface Question<T> {
    T ask(SqliteWriter writer) throws StatementException, SQLException;
  }

  private <T> T inside(Question<T> question)
      throws TransactionLostException, StatementException, SQLException {
    StatementException[] refused = new StatementException[1];
    T answer =
        transaction.onWriter(
            (runner, script) -> {
              try {
                return question.ask(registry.access().connection().writer());
              } catch (StatementException e) {
                refused[0] = e;
                return null;
              }
            });
    if (refused[0] != null) {
      throw refused[0];
    }
    return answer;
  }
}
