package dev.lockstep.server.transaction.script;

import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.keys.KeyedStep;
import dev.lockstep.sql.pipeline.statement.RowLock;
import java.util.List;
import java.util.Map;

/**
 * All that a transaction needs to run one step.
 *
 * @param clientSql the text that the client has sent, for reports of conflicts; null if unknown
 * @param routineLocks the row locks of the routines that the step may run, by their SQL
 * @param choice records the rows that SKIP LOCKED takes, or has those of an earlier leader
 * @param defersTriggers whether it has SET CONSTRAINTS, whose effect no key range describes
 * @param emptiesTable whether it must leave no row of others, so that its rows cannot be listed
 */
public record StepRequest(
    List<StatementCommand> statements,
    Form form,
    String clientSql,
    StepCost cost,
    Map<String, RowLock> routineLocks,
    RowChoice choice,
    boolean defersTriggers,
    boolean emptiesTable) {

  /** The kinds of steps. */
  public sealed interface Form {}

  /** Statements that run atomically. If one fails, the result holds the error. */
  public record Plain() implements Form {}

  /**
   * A query that is expected to fail, for example because a table is missing. Only a failure is
   * recorded, so that the commit can check that the error still occurs.
   */
  public record IfFailing() implements Form {}

  /** An INSERT whose keys the leader fills in, so that open transactions get different ones. */
  public record Keyed(KeyedStep insert) implements Form {}

  /** A query with FOR UPDATE. */
  public record Locking(RowLock lock) implements Form {}

  /**
   * Statements with FOR SHARE or LOCK TABLE.
   *
   * @param rows the rows of a single query. If this is null, certification stands in for the locks
   */
  public record Sharing(RowLock rows) implements Form {}

  /** Returns the request for trivial statements. */
  public static StepRequest of(List<StatementCommand> statements) {
    return of(statements, new Plain());
  }

  public static StepRequest of(List<StatementCommand> statements, Form form) {
    return of(statements, form, null);
  }

  public static StepRequest of(List<StatementCommand> statements, Form form, String clientSql) {
    return new StepRequest(
        statements,
        form,
        clientSql,
        StepCost.NONE,
        Map.of(),
        new RowChoice(List.of()),
        false,
        false);
  }

  /** Returns another step of the same request of a client. */
  public StepRequest with(List<StatementCommand> others, Form otherForm, RowChoice otherChoice) {
    return new StepRequest(
        others,
        otherForm,
        clientSql,
        cost,
        routineLocks,
        otherChoice,
        defersTriggers,
        emptiesTable);
  }
}
