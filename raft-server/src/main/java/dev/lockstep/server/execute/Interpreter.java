package dev.lockstep.server.execute;

import dev.lockstep.protocol.Column;
import dev.lockstep.protocol.Notice;
import dev.lockstep.protocol.RowBatch;
import dev.lockstep.protocol.SessionSettings;
import dev.lockstep.protocol.StatementResult;
import dev.lockstep.server.command.SessionContext;
import dev.lockstep.server.execute.CallFrame.Cursor;
import dev.lockstep.sql.runtime.access.Definers;
import dev.lockstep.sql.runtime.connection.ScriptConnection;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.routine.Op;
import dev.lockstep.sql.runtime.routine.RaisedStates;
import dev.lockstep.sql.runtime.routine.RoutineProgram;
import dev.lockstep.sql.runtime.trigger.RowEvents;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/**
 * Runs a {@link RoutineProgram} once, as {@link Op} describes. It computes nothing itself: all
 * expressions are SQL. Only a {@link RoutineError} reaches the program's handlers.
 */
final class Interpreter {

  private static final int DEPTH_MAX = 32;

  private final RoutineProgram program;
  private final ProgramStatements statements;
  private final ScriptConnection connection;
  private final StatementRunner.Run run;
  private final Fuel fuel;
  private final AfterTriggers triggers;
  private final DeferredTriggers deferred;
  private final ProgramMemory memory;

  /** How many calls of each routine are open. */
  private final int[] openCalls;

  /** The owners of the definers that have been called, by their ids. */
  private final Map<String, Optional<String>> owners = new HashMap<>();

  /** The client's values, followed by the leader's hidden ones. */
  private Object[] bound;

  /** The innermost call. */
  private CallFrame frame;

  /** The result of the {@link Op.Answer}, or null. */
  private StatementResult answer;

  Interpreter(
      RoutineProgram program,
      ProgramStatements statements,
      ScriptConnection connection,
      RowEvents rowEvents,
      StatementRunner.Run run) {
    this.program = program;
    this.statements = statements;
    this.connection = connection;
    this.run = run;
    this.openCalls = new int[program.routines().size()];
    this.memory = new ProgramMemory(run.script().memoryWatcher());
    this.fuel = run.script().fuel();
    this.triggers = new AfterTriggers(rowEvents, statements, run.script(), memory, this::invoke);
    this.deferred = new DeferredTriggers(rowEvents, run.script(), this::invoke);
  }

  /** Returns the program's rows, if it has columns, and one update count. */
  StatementResult run(Object[] parameters) throws SQLException, StatementRefused, RowidCheckNeeded {
    bound = parameters;
    RowBatch emitted;
    try {
      emitted = invoke(0, Arrays.copyOf(parameters, program.parameters())).emitted();
    } catch (RoutineError e) {
      throw e.uncaught();
    }
    if (answer != null) {
      return new StatementResult(new long[] {countOf(answer)}, answer.rows());
    }
    List<Column> columns =
        program.columns().stream()
            .map(each -> new Column(each.label(), "", each.declaredType()))
            .toList();
    return new StatementResult(
        new long[1],
        columns.isEmpty() ? null : new StatementResult.RowSet(false, columns, emitted, 0));
  }

  /** Runs a routine, and returns its finished call. */
  private CallFrame invoke(int routine, Object[] arguments)
      throws SQLException, StatementRefused, RowidCheckNeeded, RoutineError {
    CallFrame called = new CallFrame(program.routines().get(routine), frame, memory);
    if (called.depth > DEPTH_MAX) {
      throw new RoutineError(
          SqlState.STATEMENT_TOO_COMPLEX.code(),
          "stack depth limit exceeded: calls nest " + DEPTH_MAX + " deep at most");
    }
    if (arguments.length > called.routine.registers()) {
      throw CallFrame.malformed();
    }
    frame = called;
    openCalls[routine]++;
    SessionContext ofCaller = statements.session();
    try {
      for (int i = 0; i < arguments.length; i++) {
        frame.set(i, arguments[i]);
      }
      runToEnd();
      return called;
    } finally {
      statements.setSession(ofCaller);
      called.release();
      openCalls[routine]--;
      frame = called.caller;
    }
  }

  /** Settings that an entry has left out stay so, and then no statement can read them. */
  private void actAsOwnerOf(String definer) throws SQLException {
    SessionContext session = statements.session();
    if (session.settings().isEmpty()) {
      return;
    }
    if (!owners.containsKey(definer)) {
      owners.put(definer, Definers.first(connection.prepare(Definers.OWNER), definer));
    }
    owners
        .get(definer)
        .map(owner -> session.settings().with(SessionSettings.ROLE, owner))
        .ifPresent(settings -> statements.setSession(new SessionContext(session.zone(), settings)));
  }

  private void runToEnd() throws SQLException, StatementRefused, RowidCheckNeeded, RoutineError {
    List<Op> code = frame.routine.code();
    while (frame.next < code.size()) {
      if (connection.mustStop()) {
        throw new SQLiteException("interrupted", SQLiteErrorCode.SQLITE_INTERRUPT);
      }
      fuel.use(1);
      Op op = code.get(frame.next++);
      frame.line = op.line();
      try {
        execute(op);
      } catch (RoutineError e) {
        e.locate(frame);
        handle(e);
      }
    }
    while (frame.blocks.poll() != null) {
      statements.keepBlock();
    }
  }

  private void execute(Op any)
      throws SQLException, StatementRefused, RowidCheckNeeded, RoutineError {
    if (any instanceof Op.Run op) {
      runInto(op);
    } else if (any instanceof Op.Copy op) {
      frame.set(op.into(), frame.get(op.from()));
    } else if (any instanceof Op.Load op) {
      frame.set(op.into(), op.value());
    } else if (any instanceof Op.Jump op) {
      frame.next = op.target();
    } else if (any instanceof Op.JumpUnless op) {
      boolean holds =
          frame.get(op.condition()) instanceof Number number && number.doubleValue() != 0;
      frame.next = holds ? frame.next : op.target();
    } else if (any instanceof Op.Open op) {
      StatementResult result = execute(op.sql(), 0);
      frame.set(op.cursor(), cursorOf(result));
      frame.set(op.count(), countOf(result));
    } else if (any instanceof Op.Next op && frame.get(op.cursor()) instanceof Cursor cursor) {
      next(op, cursor.next());
    } else if (any instanceof Op.Charge op) {
      statements.probe(op.sql(), argumentsOf(op.sql()));
    } else if (any instanceof Op.Answer op) {
      answer = execute(op.sql(), 0);
    } else if (any instanceof Op.Call op) {
      CallFrame called = invoke(op.routine(), frame.values(op.arguments()));
      frame.setAll(op.into(), called.returned);
      frame.set(op.cursor(), called.emittedAsCursor());
    } else if (any instanceof Op.Return op) {
      frame.returned = frame.values(op.values());
      frame.next = frame.routine.code().size();
    } else if (any instanceof Op.Emit op) {
      Object[] row = frame.values(op.values());
      fuel.useBytes(RowEncoder.bytesOf(row));
      frame.emit(row);
    } else if (any instanceof Op.CountCalls op) {
      frame.set(op.into(), op.routines().stream().mapToLong(each -> openCalls[each]).sum());
    } else if (any instanceof Op.ActAsOwner op) {
      actAsOwnerOf(op.definer());
    } else if (any instanceof Op.OnDeferred op) {
      deferred.execute(op, frame);
    } else if (any instanceof Op.Raise op) {
      raise(op);
    } else if (any instanceof Op.Try op) {
      statements.beginBlock();
      frame.blocks.push(op);
    } else if (any instanceof Op.EndTry && !frame.blocks.isEmpty()) {
      frame.blocks.pop();
      statements.keepBlock();
    } else if (any instanceof Op.Reraise op
        && frame.get(op.error()) instanceof RoutineError error) {
      throw error;
    } else {
      throw CallFrame.malformed();
    }
  }

  private StatementResult execute(Op.Sql sql, long rowsMax)
      throws SQLException, StatementRefused, RowidCheckNeeded, RoutineError {
    return sql.reactions().isEmpty()
        ? statements.execute(sql, argumentsOf(sql), rowsMax)
        : triggers.writeAndFire(sql, argumentsOf(sql), rowsMax);
  }

  private Object[] argumentsOf(Op.Sql sql) throws StatementRefused {
    Object[] values = new Object[sql.arguments().size()];
    for (int i = 0; i < values.length; i++) {
      int operand = sql.arguments().get(i);
      int index = Op.boundValue(operand);
      if (index >= bound.length) {
        throw CallFrame.malformed();
      }
      values[i] = index < 0 ? frame.argument(operand) : bound[index];
    }
    return values;
  }

  private void runInto(Op.Run op)
      throws SQLException, StatementRefused, RowidCheckNeeded, RoutineError {
    long rowsMax =
        switch (op.expect()) {
          case ANY -> 0;
          case FIRST -> 1;
          case AT_MOST_ONE, ONE -> 2;
        };
    StatementResult result = execute(op.sql(), rowsMax);
    Cursor rows = cursorOf(result);
    Object[] first = rows.next();
    if (first == null && op.expect() == Op.Expect.ONE) {
      throw new RoutineError(SqlState.NO_DATA_FOUND.code(), "query returned no rows");
    }
    if (op.expect() != Op.Expect.ANY && rows.next() != null) {
      throw new RoutineError(SqlState.TOO_MANY_ROWS.code(), "query returned more than one row");
    }
    frame.setAll(op.into(), first == null ? CallFrame.NO_VALUES : first);
    frame.set(op.count(), countOf(result));
  }

  private void next(Op.Next op, Object[] row) throws StatementRefused {
    if (row == null) {
      frame.next = op.exit();
    } else {
      frame.setAll(op.into(), row);
    }
  }

  private static Cursor cursorOf(StatementResult result) {
    StatementResult.RowSet rows = result.rows();
    return rows == null
        ? new Cursor(RowBatch.EMPTY, 0)
        : new Cursor(rows.batch(), rows.columns().size());
  }

  private static long countOf(StatementResult result) {
    if (result.updateCounts().length > 0) {
      return result.updateCounts()[0];
    }
    return result.rows() == null ? 0 : result.rows().batch().rowCount();
  }

  private void raise(Op.Raise op) throws StatementRefused, RoutineError {
    String state = frame.text(op.state(), op.notice() ? "00000" : RaisedStates.DEFAULT);
    if (!RaisedStates.isValid(state)) {
      throw new RoutineError(
          SqlState.UNDEFINED_OBJECT.code(), "unrecognized exception condition \"" + state + "\"");
    }
    String message = frame.text(op.message(), state);
    if (!op.notice()) {
      throw new RoutineError(
          state, 0, message, line("Detail", op.detail()) + line("Hint", op.hint()));
    }
    run.notice(new Notice(state, message));
  }

  private String line(String label, int register) throws StatementRefused {
    String text = frame.text(register, null);
    return text == null ? "" : "\n  " + label + ": " + text;
  }

  /** Undoes the current routine's blocks until one has a handler for the error, or throws it. */
  private void handle(RoutineError error) throws SQLException, StatementRefused, RoutineError {
    while (!frame.blocks.isEmpty()) {
      Op.Try block = frame.blocks.pop();
      if (!statements.undoBlock()) {
        throw error.uncaught();
      }
      for (Op.Handler handler : block.handlers()) {
        if (error.isCaughtBy(handler)) {
          frame.set(block.error(), error);
          frame.set(block.state(), error.state());
          frame.set(block.message(), error.getMessage());
          frame.next = handler.target();
          return;
        }
      }
    }
    throw error;
  }
}
