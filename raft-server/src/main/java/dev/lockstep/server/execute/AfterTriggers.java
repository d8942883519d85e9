package dev.lockstep.server.execute;

import dev.lockstep.protocol.StatementResult;
import dev.lockstep.server.state.SessionValues;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.routine.Op;
import dev.lockstep.sql.runtime.trigger.RowEvents;
import java.sql.SQLException;

/**
 * Runs a program's write with all triggers that are not folded into it. A write inside a trigger
 * has a queue of its own, which is drained before that trigger continues, as in PostgreSQL.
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
    try (EventQueue queue = new EventQueue(write.reactions(), memory)) {
      SessionValues before = script.values();
      for (EventQueue.Event event = queue.nextBeforeWrite();
          event != null;
          event = queue.nextBeforeWrite()) {
        fire(event);
        restore(before);
      }
      long changesBefore = script.values().totalChanges();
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
        fire(event);
      }
      restore(written);
      return result;
    }
  }

  private void fire(EventQueue.Event event)
      throws SQLException, StatementRefused, RowidCheckNeeded, RoutineError {
    script.fuel().use(1L + (RowEncoder.bytesOf(event.arguments()) >> 10));
    for (int routine : event.reaction().routines()) {
      invoker.invoke(routine, event.arguments());
    }
  }

  /** As in SQLite, the writes of triggers change neither last_insert_rowid() nor changes(). */
  private void restore(SessionValues earlier) {
    SessionValues now = script.values();
    script.setValues(
        new SessionValues(
            earlier.lastInsertRowid(), earlier.changes(), now.totalChanges(), now.taken()));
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
          (reaction.moment() == Op.Moment.BEFORE_STATEMENT ? "a BEFORE" : "an AFTER")
              + " trigger of "
              + reaction.table()
              + " uses a table that the statement's cascade changes; change the child rows first");
    }
  }
}
