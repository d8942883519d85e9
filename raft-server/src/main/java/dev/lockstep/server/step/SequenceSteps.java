package dev.lockstep.server.step;

import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.protocol.RowReader;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.StatementCommand.Kind;
import dev.lockstep.server.command.StatementCommand.Rows;
import dev.lockstep.server.query.ClientZone;
import dev.lockstep.server.query.Permissions;
import dev.lockstep.server.query.Plan;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.Request;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.transaction.DrawnKeys;
import dev.lockstep.server.transaction.ProvisionalTransaction;
import dev.lockstep.server.write.SequenceDraws;
import dev.lockstep.server.write.Writes;
import dev.lockstep.sql.Analysis;
import dev.lockstep.sql.AnalyzedStatement;
import dev.lockstep.sql.StatementException;
import dev.lockstep.sql.rows.NumberedInsert;
import dev.lockstep.sql.standard.SequenceUpdate;
import java.sql.SQLException;
import java.util.List;

/**
 * Takes the numbers of sequences out of a transaction, so that it waits for no other one: that of a
 * query which asks for nothing else, and that of a {@link NumberedInsert}. All other statements
 * take their numbers as a part of the transaction, like rows. Safe for use by several threads.
 */
final class SequenceSteps {
  private final ServedDatabase database;
  private final Writes writes;
  private final Permissions permissions;
  private final ClientZone zone;
  private final SequenceDraws draws;

  SequenceSteps(ServedDatabase database, Writes writes, Permissions permissions, ClientZone zone) {
    this.database = database;
    this.writes = writes;
    this.permissions = permissions;
    this.zone = zone;
    this.draws = new SequenceDraws(database);
  }

  /**
   * What is left of a request once it has its numbers.
   *
   * @param answer the whole answer, or null
   * @param execute else the step to take, with the numbers as parameters
   * @param first the first of them, for the receipt
   */
  record Numbered(ServerMessage answer, Execute execute, long first) {}

  /**
   * Blocks until the log has the numbers.
   *
   * @param analysis of the request's one statement
   * @return null if the statement takes none, or takes them in the transaction
   */
  Numbered take(
      Request request,
      Execute execute,
      Analysis analysis,
      Plan plan,
      ProvisionalTransaction transaction)
      throws RefusedException, SQLException {
    if (!plan.writes() || !transaction.isShort()) {
      return null;
    }
    AnalyzedStatement statement = analysis.statements().get(0);
    NumberedInsert insert = plan.soleInsert() == null ? null : insertOf(statement);
    String sequence =
        insert == null ? SequenceUpdate.sequenceOf(statement.sql()) : insert.sequence();
    if (sequence == null || transaction.mayHaveUsed(sequence)) {
      return null;
    }
    permissions.check(List.of(analysis));
    writes.check(plan, zone);
    if (insert == null) {
      CommandResult result = draws.draw(request, plan.commands(0, null).get(0));
      return result instanceof CommandResult.Executed executed
          ? new Numbered(
              new ServerMessage.Executed(
                  database.replica().appliedIndex(), false, executed.results()),
              null,
              0)
          : null;
    }
    long first = reserve(request, sequence, execute.calls().get(0).parameterRows().size());
    return first == 0 ? null : new Numbered(null, withNumbers(execute, insert, first), first);
  }

  /** The first of so many numbers in a row; 0 if a receipt cannot tell them. */
  private long reserve(Request request, String sequence, int count) throws RefusedException {
    StatementCall update =
        new StatementCall(
            SequenceUpdate.ofRange(sequence),
            List.<Object[]>of(new Object[] {(long) count, 1L << DrawnKeys.KEY_BITS}));
    CommandResult result =
        draws.draw(request, new StatementCommand(update, Kind.CHANGE, Rows.RESULT, 0));
    if (!(result instanceof CommandResult.Executed executed)) {
      return 0;
    }
    RowReader row = new RowReader(executed.results().get(0).rows().batch(), 1);
    return row.next() && row.value(0) instanceof Long first ? first : 0;
  }

  /**
   * The step as another leader has taken it.
   *
   * @param first what its receipt says; 0 for nothing
   * @return null if that is no number of a sequence
   */
  Execute again(Execute execute, long first) throws SQLException {
    if (first == 0 || execute.calls().size() > 1) {
      return null;
    }
    try {
      Analysis analysis = database.analyzer().analyze(execute.calls().get(0).sql());
      NumberedInsert insert =
          analysis.statements().size() == 1 ? insertOf(analysis.statements().get(0)) : null;
      if (insert == null) {
        return null;
      }
      // The step itself is refused if the client's parameters do not fit.
      Plan.of(execute, List.of(analysis), Plan.Purpose.TRANSACTION);
      return withNumbers(execute, insert, first);
    } catch (StatementException | RefusedException e) {
      return null;
    }
  }

  private NumberedInsert insertOf(AnalyzedStatement statement) throws SQLException {
    return database.analyzer().rowAccess(statement).numberedInsert();
  }

  private static Execute withNumbers(Execute execute, NumberedInsert insert, long first) {
    List<Object[]> rows = insert.withNumbers(execute.calls().get(0).parameterRows(), first);
    return new Execute(
        execute.session(),
        execute.sequence(),
        execute.transaction(),
        execute.begin(),
        execute.readOnly(),
        execute.expectation(),
        execute.keys(),
        execute.fetchSize(),
        execute.maxRows(),
        execute.timeoutMillis(),
        execute.consistency(),
        execute.appliedIndexMin(),
        execute.maxStalenessMillis(),
        execute.seen(),
        List.of(new StatementCall(insert.sql(), rows)));
  }
}
