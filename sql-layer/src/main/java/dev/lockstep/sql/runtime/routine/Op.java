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
   * @param reactions its AFTER triggers, which fire when it has ended and count as part of it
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
   * What a write fires for each row that it changes in one table by one operation. A write fails if
   * it changes a row that has AFTER triggers but no reaction.
   *
   * @param table in lower case
   * @param operation INSERT, UPDATE or DELETE
   * @param level the table's depth in the write's cascade; rows fire by depth, and then in order
   * @param routines are called with the columns of the old row, and then those of the new one
   */
  record Reaction(
      String table, String operation, int level, List<Integer> routines, CascadeUse cascadeUse) {}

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
}
