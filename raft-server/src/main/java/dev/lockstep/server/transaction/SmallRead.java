package dev.lockstep.server.transaction;

import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.execute.Dissolved;
import dev.lockstep.server.execute.Interrupted;
import dev.lockstep.server.execute.Script;
import dev.lockstep.server.execute.ScriptRunner;
import dev.lockstep.server.state.ReplicaFault;
import dev.lockstep.sql.QueryRoom;
import dev.lockstep.sql.SqlErrors;
import dev.lockstep.sql.SqlFailure;
import dev.lockstep.sql.SqliteWriter;
import java.sql.SQLException;
import java.util.List;

/**
 * A step of one query on the writer, as long as it takes little memory. Nobody can wait for room
 * there, so one that takes more goes to a snapshot.
 */
record SmallRead(
    SqliteWriter writer, ScriptRunner runner, List<StatementCommand> queries, Script script) {

  /**
   * @throws Interrupted also if it has large values, or sorts medium ones
   */
  CommandResult run(int resultBytesMax) throws Dissolved, Interrupted {
    try {
      CommandResult result = run(QueryRoom.SMALL_BYTES, resultBytesMax);
      if (result == null && !writer.anySorts(texts())) {
        // The transaction keeps its turn for a document that it is about to change.
        result = run(QueryRoom.MEDIUM_BYTES, resultBytesMax);
      }
      if (result == null) {
        throw new Interrupted();
      }
      return result;
    } catch (SQLException e) {
      if (SqlErrors.classify(e).kind() == SqlFailure.Kind.INTERRUPTED) {
        throw new Interrupted();
      }
      throw ReplicaFault.of(e);
    }
  }

  private List<String> texts() {
    return queries.stream().map(query -> query.call().sql()).toList();
  }

  /** Null if it has larger values. */
  private CommandResult run(int valueBytesMax, int resultBytesMax)
      throws SQLException, Dissolved, Interrupted {
    int before = script.statementsRun();
    CommandResult result;
    try {
      writer.limitValues(valueBytesMax, texts());
      result = runner.runStep(queries, script, resultBytesMax);
    } finally {
      writer.allowAllValues();
    }
    if (result instanceof CommandResult.Failed failed
        && SqlErrors.isTooBig(failed.vendorCode(), failed.message())) {
      script.setStatementsRun(before);
      return null;
    }
    return result;
  }
}
