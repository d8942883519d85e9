package dev.lockstep.sql.routine.step;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.pipeline.statement.RequiredRights;
import dev.lockstep.sql.routine.procedure.Field;
import dev.lockstep.sql.routine.procedure.StatementTranslator;
import dev.lockstep.sql.runtime.error.StatementException;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/**
 * The transaction in which a call runs. A failure that is not the statement's own, such as a lost
 * leadership, is thrown as an unchecked exception, so that no handler catches it.
 */
public interface StepClient {

  /**
   * The circumstances of a step.
   *
   * @param settings those that replace the session's
   * @param definer the owner of the innermost SECURITY DEFINER routine, or null
   */
  record Context(Map<String, String> settings, String definer) {
    public static final Context OF_CLIENT = new Context(Map.of(), null);
  }

  /**
   * One statement.
   *
   * @param parameters for each of its parameters, the index of a value that the client has bound
   */
  record Step(String sql, List<Integer> parameters, Context context) {}

  /**
   * What a statement has returned.
   *
   * @param rows SQLite's values
   * @param count how many rows the statement has changed, or else returned
   */
  record Result(List<Field> columns, List<Object[]> rows, long count) {}

  /** A question about the schema. Its arguments must not be used afterwards. */
  interface Lookup<T> {
    T in(Catalog catalog, StatementTranslator translator) throws StatementException, SQLException;
  }

  Result run(Step step) throws StatementException;

  /** Runs a statement whose result is the client's. */
  void answer(Step step) throws StatementException;

  /** Answers a question about the schema that the next step will see. */
  <T> T lookUp(Context context, Lookup<T> lookup) throws StatementException;

  /** Returns the owner of the object with this id. */
  String ownerOf(String id) throws StatementException;

  /** Fails unless a step would have these rights. */
  void require(RequiredRights rights, Context context) throws StatementException;

  void notice(String sqlState, String message);

  /** Ends a request that was cancelled, or has run out of time. */
  void checkCancelled();
}
