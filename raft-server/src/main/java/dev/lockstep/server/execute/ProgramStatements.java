package dev.lockstep.server.execute;

import dev.lockstep.protocol.RowBatch;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.protocol.StatementResult;
import dev.lockstep.protocol.Values;
import dev.lockstep.server.command.SessionContext;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.StatementCommand.Kind;
import dev.lockstep.server.command.StatementCommand.Rows;
import dev.lockstep.sql.runtime.routine.Op;
import dev.lockstep.sql.runtime.routine.RoutineProgram;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;

/** Executes the SQL of one run of a program, and charges it to the fuel. */
final class ProgramStatements {

  /** Runs a statement with all the checks that a client's statement passes. */
  interface Runner {
    StatementResult run(StatementCommand part, StatementRunner.Run run)
        throws SQLException, StatementRefused, RowidCheckNeeded;
  }

  private final StatementRunner.Run run;
  private final Runner runner;

  /** Null if the program only reads. */
  private final BlockSavepoints savepoints;

  private final Fuel fuel;

  /** How many statements have run. Probes do not count, so that they shift no random numbers. */
  private long parts;

  /** That of the call, with the role of the innermost definer. */
  private SessionContext session;

  ProgramStatements(
      StatementCommand call, StatementRunner.Run run, Runner runner, BlockSavepoints savepoints) {
    this.session = call.session();
    this.run = run;
    this.runner = runner;
    this.savepoints = savepoints;
    this.fuel = run.script().fuel();
  }

  SessionContext session() {
    return session;
  }

  void setSession(SessionContext other) {
    session = other;
  }

  /** Executes a statement, and keeps up to {@code rowsMax} of its rows, or all for 0. */
  StatementResult execute(Op.Sql sql, Object[] arguments, long rowsMax)
      throws SQLException, StatementRefused, RowidCheckNeeded, RoutineError {
    fuel.useBytes(RowEncoder.bytesOf(arguments));
    StatementCommand part = partOf(sql, arguments, rowsMax);
    PartObserver observer = run.script().observer();
    if (observer != null) {
      preview(part, observer);
      observer.before(part);
    }
    StatementResult result;
    try {
      result = run(part, parts++);
    } catch (RoutineError e) {
      if (observer != null) {
        observer.after(false);
      }
      throw e;
    }
    if (observer != null) {
      observer.after(true);
    }
    if (part.kind() == Kind.CHANGE) {
      savepoints.wrote(sql.text(), result);
    }
    if (result.rows() != null) {
      RowBatch rows = result.rows().batch();
      fuel.use(rows.rowCount());
      fuel.useBytes(rows.byteCount());
    }
    return result;
  }

  private void preview(StatementCommand part, PartObserver observer)
      throws SQLException, StatementRefused, RowidCheckNeeded {
    StatementCommand query = observer.preview(part);
    if (query != null) {
      try {
        observer.previewed(run(query, parts).rows());
      } catch (RoutineError alsoOfTheStatement) {
        observer.previewed(null);
      }
    }
  }

  /** Executes an {@link Op.Charge}. */
  void probe(Op.Sql sql, Object[] arguments)
      throws SQLException, StatementRefused, RowidCheckNeeded {
    Object[] withLimit = Arrays.copyOf(arguments, arguments.length + 1);
    withLimit[arguments.length] = fuel.left() + 1;
    try {
      StatementResult.RowSet rows = run(partOf(sql, withLimit, 1), parts).rows();
      if (rows != null
          && rows.batch().rowCount() > 0
          && Values.read(rows.batch().reader()) instanceof Long count) {
        fuel.use(Math.max(0, Math.min(count, fuel.left() + 1)));
      }
    } catch (RoutineError ignored) {
      // The statement itself reports a wrong value, if it evaluates it.
    }
  }

  private StatementCommand partOf(Op.Sql sql, Object[] arguments, long rowsMax)
      throws StatementRefused {
    Kind kind = sql.effect() == Op.Effect.CHANGE ? Kind.CHANGE : Kind.QUERY;
    if ((kind == Kind.CHANGE && savepoints == null) || RoutineProgram.isProgram(sql.text())) {
      throw CallFrame.malformed();
    }
    StatementCall bound = new StatementCall(sql.text(), List.<Object[]>of(arguments));
    return new StatementCommand(bound, kind, Rows.RESULT, rowsMax, session);
  }

  private StatementResult run(StatementCommand part, long number)
      throws SQLException, StatementRefused, RowidCheckNeeded, RoutineError {
    try {
      return runner.run(part, run.forPart(number));
    } catch (SQLException e) {
      throw RoutineError.of(e);
    } catch (StatementRefused e) {
      throw RoutineError.of(e);
    }
  }

  void beginBlock() throws SQLException {
    run.script().openBlocks++;
    if (run.script().writeObserver() != null) {
      run.script().writeObserver().beginBlock();
    }
    if (savepoints != null) {
      savepoints.begin();
    }
  }

  void keepBlock() throws SQLException {
    endBlock(false);
    if (savepoints != null) {
      savepoints.keep();
    }
  }

  /** See {@link BlockSavepoints#undo}. */
  boolean undoBlock() throws SQLException {
    endBlock(true);
    return savepoints == null || savepoints.undo();
  }

  private void endBlock(boolean isUndone) {
    run.script().openBlocks--;
    if (run.script().writeObserver() != null) {
      run.script().writeObserver().endBlock(isUndone);
    }
  }
}
