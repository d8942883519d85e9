package dev.lockstep.sql.runtime.routine;

import java.util.List;

/**
 * An instruction of a {@link RoutineProgram}. What is described here is part of the log format.
 *
 * <p>Operands are numbers of registers, or the index of an instruction to go to. Each call of a
 * routine has its own registers, which begin as NULL. A register holds one of SQLite's values, a
 * cursor or a caught error. The last two may only be read by {@link Next} and {@link Reraise}. From
 * format 5 on, a cursor may also be an argument of {@link Sql}.
 */
public sealed interface Op {

  /** In place of a register: reads as NULL, and discards what is written. */
  int NONE = -1;

  /**
   * Returns the operand for a bound value, by its 0-based index; or the index for such an operand.
   * Only the arguments of {@link Sql} may have one, in any routine. That is how the leader passes
   * hidden values after the client's.
   */
  static int boundValue(int index) {
    return NONE - 1 - index;
  }

  /** Returns the line in the routine's source for error messages, or 0. */
  int line();

  /** What an SQL statement does. */
  enum Effect {
    QUERY,
    CHANGE
  }

  /**
   * One statement in SQLite's dialect.
   *
   * @param arguments the register for each parameter, beginning with {@code ?1}. A cursor is passed
   *     as the {@code PackedRows} of all its rows
   * @param reactions its triggers, which count as part of it
   */
  record Sql(Effect effect, String text, List<Integer> arguments, List<Reaction> reactions) {
    public Sql {
      arguments = List.copyOf(arguments);
      reactions = List.copyOf(reactions);
    }

    public Sql(Effect effect, String text, List<Integer> arguments) {
      this(effect, text, arguments, List.of());
    }

    /** Returns another form of this statement. */
    public Sql with(String newText, List<Integer> newArguments) {
      return new Sql(effect, newText, newArguments, reactions);
    }
  }

  /**
   * What a write fires when it changes one table by one operation. A write fails if it changes a
   * row that has AFTER triggers but no reaction.
   *
   * @param table in lower case
   * @param operation INSERT, UPDATE, DELETE or TRUNCATE
   * @param level the table's depth in the write's cascade; rows fire by depth, and then in order
   * @param routines are called for a row with its old columns, and then its new ones
   */
  record Reaction(
      String table,
      String operation,
      int level,
      List<Integer> routines,
      CascadeUse cascadeUse,
      Moment moment) {
    public Reaction(
        String table, String operation, int level, List<Integer> routines, CascadeUse cascadeUse) {
      this(table, operation, level, routines, cascadeUse, Moment.AFTER_ROW);
    }
  }

  /**
   * When the routines of a {@link Reaction} run. Those of a statement exist from format 6 on. They
   * run once, and above level 0 only if a foreign key has acted on their table, even on no row.
   */
  enum Moment {
    /** At level 0 before the write. Otherwise after it, ahead of the rows of the level before. */
    BEFORE_STATEMENT,
    AFTER_ROW,
    /** After the rows of its level. */
    AFTER_STATEMENT,
    /** Like the last, with the old rows and the new rows as two {@code PackedRows}. */
    AFTER_STATEMENT_WITH_ROWS
  }

  /**
   * Which tables further down the cascade the routines of a {@link Reaction} use. They would see
   * the cascade complete, where PostgreSQL shows it half done. So they are refused if rows have
   * cascaded.
   */
  enum CascadeUse {
    NONE,

    /** Only direct children. That is allowed if the write changes one row of its own table. */
    CHILDREN,

    ANY
  }

  /** An instruction that executes SQL. */
  sealed interface WithSql extends Op {
    Sql sql();
  }

  /** How many rows a {@link Run} expects. */
  enum Expect {
    /** Any number. All are read. */
    ANY,
    /** Any number. A query ends after its first row. */
    FIRST,
    /** A second row raises P0003. */
    AT_MOST_ONE,
    /** No row raises P0002, and a second row P0003. */
    ONE
  }

  /**
   * Executes a statement. If it fails, no register changes.
   *
   * @param into receive the columns of the first row; NULL where there is no row or no such column
   * @param count receives the number of rows that a write has changed, or a query has read
   */
  record Run(int line, Sql sql, Expect expect, List<Integer> into, int count) implements WithSql {}

  /** Executes a statement, and stores all its rows as a cursor. {@code count} is as for Run. */
  record Open(int line, Sql sql, int cursor, int count) implements WithSql {}

  /**
   * Executes the client's own statement, which has triggers or common tables that write. Its update
   * count and rows become the program's result. A program has at most one, outside loops and
   * handlers, and then emits nothing.
   */
  record Answer(int line, Sql sql) implements WithSql {}

  /**
   * Executes a query for one number, and uses that much fuel. The query has one parameter more than
   * arguments: the last is the remaining fuel plus one, for its LIMIT. Its SQL errors are ignored.
   */
  record Charge(int line, Sql sql) implements WithSql {}

  /** Takes a cursor's next row. After the last, goes to {@code exit} and changes no register. */
  record Next(int line, int cursor, List<Integer> into, int exit) implements Op {}

  /** Stores a constant: null, a Long or a String. */
  record Load(int line, Object value, int into) implements Op {}

  /** Copies a register. */
  record Copy(int line, int from, int into) implements Op {}

  /** Goes to an instruction. Write an {@link EndTry} for each {@link Try} that the jump leaves. */
  record Jump(int line, int target) implements Op {}

  /** Goes to an instruction, unless the register holds a number other than 0. */
  record JumpUnless(int line, int condition, int target) implements Op {}

  /**
   * Calls a routine of the program. More than 32 nested calls raise 54001.
   *
   * @param arguments are copied to the routine's first registers
   * @param into receive the values of its {@link Return}; NULL where there is none
   * @param cursor receives the rows that it has emitted
   */
  record Call(int line, int routine, List<Integer> arguments, List<Integer> into, int cursor)
      implements Op {}

  /** Ends the routine and its open {@link Try} blocks. So does the end of its instructions. */
  record Return(int line, List<Integer> values) implements Op {}

  /** Adds a row to the routine's rows. Those of the first routine are the client's result. */
  record Emit(int line, List<Integer> values) implements Op {}

  /**
   * Raises an error, or sends the client a notice and continues. All operands are registers. A
   * {@code state} that is no SQLSTATE raises 42704; NULL means P0001, or 00000 for a notice.
   */
  record Raise(int line, boolean notice, int state, int message, int detail, int hint)
      implements Op {}

  /**
   * Begins a block that lasts until {@link EndTry}. An error in it ends the block. If a handler
   * matches, the block's writes are undone, and the first such handler runs. Registers, emitted
   * rows and sequences keep their values.
   *
   * @param error receives the error, for {@link Reraise}
   * @param state receives its SQLSTATE
   * @param message receives its message. Its wording may differ between nodes, so it must only
   *     reach notices and the messages of errors
   */
  record Try(int line, List<Handler> handlers, int error, int state, int message) implements Op {}

  /**
   * Handles the errors whose SQLSTATE begins with a prefix: a whole code, a class, or the empty
   * text for OTHERS, which matches neither P0004, 54001 nor 57014. Nothing matches 0AL01.
   */
  record Handler(String prefix, int target) {}

  /** Ends the routine's innermost {@link Try} block, and keeps its writes. */
  record EndTry(int line) implements Op {}

  /** Raises a caught error again. */
  record Reraise(int line, int error) implements Op {}

  /** An instruction on the transaction's deferred trigger events. Exists from format 6 on. */
  sealed interface OnDeferred extends Op {}

  /**
   * If a trigger is deferred now, queues an event with some values, and ends the routine.
   *
   * @param form tells the events of a trigger apart by their operation and the types of their
   *     values
   * @param byDefault whether the trigger is deferred without a {@link SetDeferred}
   */
  record Defer(int line, String trigger, String form, boolean byDefault, List<Integer> values)
      implements OnDeferred {}

  /** Defers a trigger for the rest of the transaction, or not. The empty name stands for all. */
  record SetDeferred(int line, String trigger, boolean isDeferred) implements OnDeferred {}

  /**
   * Takes the queued events that have a receiver in their order, and calls it with their values.
   *
   * @param isFinal whether the transaction ends, so that an event without a receiver raises 55006
   */
  record FireDeferred(int line, List<Receiver> receivers, boolean isFinal) implements OnDeferred {}

  /** The routine for the events that a {@link Defer} queues. */
  record Receiver(String trigger, String form, int routine) {}

  /**
   * Makes the owner of a routine {@code current_user} until this call returns, unless that is the
   * built-in owner. From format 7 on.
   *
   * @param definer the routine's id
   */
  record ActAsOwner(int line, String definer) implements Op {}

  /** Counts the open calls of some routines, each as often as it is listed. From format 6 on. */
  record CountCalls(int line, List<Integer> routines, int into) implements Op {}
}
