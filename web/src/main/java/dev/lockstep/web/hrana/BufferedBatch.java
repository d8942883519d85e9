package dev.lockstep.web.hrana;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.web.server.JsonContent;
import java.io.IOException;
import java.sql.SQLException;

/**
 * One attempt at executing a batch of statements, with the buffered results. A batch that is
 * exactly one transaction is retried after a conflict, because SQLite clients expect no conflicts
 * after BEGIN IMMEDIATE.
 */
final class BufferedBatch implements JsonContent {
  private static final int REPETITIONS_MAX = 10;

  private final HranaBatch batch;
  private final StreamExecutor executor;
  private final ResultBudget budget;
  private final boolean mayRepeat;
  private final JsonContent[] results;
  private final JsonContent[] errors;
  private boolean mustRepeat;

  private BufferedBatch(
      HranaBatch batch, StreamExecutor executor, ResultBudget budget, boolean mayRepeat) {
    this.batch = batch;
    this.executor = executor;
    this.budget = budget;
    this.mayRepeat = mayRepeat;
    this.results = new JsonContent[batch.steps().size()];
    this.errors = new JsonContent[batch.steps().size()];
  }

  static BufferedBatch of(HranaBatch batch, StreamExecutor executor, ResultBudget budget)
      throws IOException, SQLException {
    boolean beganInAutocommit = executor.stream().isAutocommit();
    long mark = budget.mark();
    for (int repetitions = 0; ; repetitions++) {
      BufferedBatch attempt =
          new BufferedBatch(
              batch, executor, budget, beganInAutocommit && repetitions < REPETITIONS_MAX);
      batch.run(executor.stream(), attempt::runStep);
      if (!attempt.mustRepeat) {
        return attempt;
      }
      executor.rollBackIfOpen();
      budget.resetTo(mark);
    }
  }

  private StepCondition.Outcome runStep(int index, HranaStatement statement) throws IOException {
    if (mustRepeat) {
      return StepCondition.Outcome.SKIPPED;
    }
    boolean inTransaction = !executor.stream().isAutocommit();
    try {
      results[index] = BufferedResult.of(statement, executor, budget);
      return StepCondition.Outcome.OK;
    } catch (SQLException e) {
      errors[index] = budget.takeError(e);
      mustRepeat =
          mayRepeat
              && inTransaction
              && HranaError.isConflict(e)
              && !followsRollback(e)
              && HranaBatch.isOneTransaction(
                  batch.texts(executor.stream()), executor.stream().isStandardMode());
      return StepCondition.Outcome.ERROR;
    }
  }

  /** Whether a COMMIT has failed only because an earlier error had ended the transaction. */
  private static boolean followsRollback(SQLException failure) {
    return failure.getCause() instanceof SQLException cause
        && SqlState.IN_FAILED_TRANSACTION.code().equals(cause.getSQLState());
  }

  @Override
  public void writeTo(JsonGenerator json) throws IOException {
    json.writeStartObject();
    writeArray(json, "step_results", results);
    writeArray(json, "step_errors", errors);
    json.writeEndObject();
  }

  private static void writeArray(JsonGenerator json, String name, JsonContent[] elements)
      throws IOException {
    json.writeArrayFieldStart(name);
    for (JsonContent element : elements) {
      if (element == null) {
        json.writeNull();
      } else {
        element.writeTo(json);
      }
    }
    json.writeEndArray();
  }
}
