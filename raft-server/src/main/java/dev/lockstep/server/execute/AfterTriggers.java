package dev.lockstep.server.execute;

import dev.lockstep.protocol.StatementResult;
import dev.lockstep.server.state.SessionValues;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.routine.Op;
import dev.lockstep.sql.runtime.trigger.RowEvents;
import java.sql.SQLException;

/**
 * Runs a program's write, and then its AFTER triggers. A write inside a trigger has a queue of its
 * own, which is drained before that trigger continues, as in PostgreSQL.
 *
 * @param rowEvents null if the program only reads
 */
record AfterTriggers(
    RowEvents rowEvents,
    ProgramStatements statements,
    ScriptContext script,
    ProgramMemory memory,
    Invoker invoker) {

  /** Calls a routine of the program. */
  interface Invoker {
    void invoke(int routine, Object[] arguments)
        throws SQLException, StatementRefused, RowidCheckNeeded, RoutineError;
  }

  /** Returns the result of the write itself. */
  StatementResult writeAndFire(Op.Sql write, Object[] arguments, long rowsMax)
      throws SQLException, StatementRefused, RowidCheckNeeded, RoutineError {
    if (rowEvents == null || write.effect() != Op.Effect.CHANGE) {
      throw CallFrame.malformed();
    }
    long changesBefore = script.values().totalChanges();
    try (EventQueue queue = new EventQueue(write.reactions(), memory)) {
      StatementResult result;
      rowEvents.reportTo(queue);
      try {
        result = statements.execute(write, arguments, rowsMax);
      } finally {
        rowEvents.reportTo(null);
      }
      SessionValues written = script.values();
      boolean hasCascaded = written.totalChanges() - changesBefore > written.changes();
      for (EventQueue.Event event = queue.next(); event != null; event = queue.next()) {
        if (hasCascaded) {
          checkCascade(event.reaction(), written.changes());
        }
        script.fuel().use(1L + (RowEncoder.bytesOf(event.arguments()) >> 10));
        for (int routine : event.reaction().routines()) {
          invoker.invoke(routine, event.arguments());
        }
      }
      // As in SQLite, the writes of triggers change neither last_insert_rowid() nor changes().
      SessionValues now = script.values();
      script.setValues(
          new SessionValues(
              written.lastInsertRowid(), written.changes(), now.totalChanges(), now.taken()));
      return result;
    }
  }

  private static void checkCascade(Op.Reaction reaction, long rows) throws StatementRefused {
    boolean isAllowed =
        switch (reaction.cascadeUse()) {
          case NONE -> true;
          case CHILDREN -> reaction.level() == 0 && rows == 1;
          case ANY -> false;
        };
    if (!isAllowed) {
      throw new StatementRefused(
          SqlState.NOT_SUPPORTED.code(),
          "an AFTER trigger of "
              + reaction.table()
              + " uses a table that the statement's cascade changes; change the child rows first");
    }
  }
}
