package dev.lockstep.sql.routine.procedure;

import dev.lockstep.sql.routine.variable.VariableType;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.routine.Op;
import dev.lockstep.sql.runtime.routine.RoutineProgram;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.regex.Pattern;

/** Collects the instructions of one routine, and resolves its labels at the end. */
final class Assembler {

  /** Tells the parser's errors from others of their SQLSTATE, such as too many values. */
  private static final Pattern UNPARSED = Pattern.compile("syntax error|incomplete input");

  /** The errors for a function, operator or type, which PostgreSQL may well have. */
  private static final Set<String> PERHAPS_MISSING =
      Set.of(
          SqlState.UNDEFINED_FUNCTION.code(),
          SqlState.UNDEFINED_OBJECT.code(),
          SqlState.SYNTAX_ERROR_OR_ACCESS_RULE_VIOLATION.code());

  private sealed interface Entry {}

  /** A place to jump to. */
  static final class Label implements Entry {
    private int address = -1;

    int address() {
      return address;
    }
  }

  private record Pending(int line, IntFunction<Op> ofLine) implements Entry {}

  private record Postponed(int line, Runnable writer) implements Entry {}

  /** A step that could not be bound, with the message of its error. */
  record Unbound(int line, String message) {}

  private final List<Entry> entries = new ArrayList<>();
  private final Map<String, Slot> slotsBySql = new HashMap<>();
  private int registers;
  private boolean mayHideErrors;

  /** The line of the source that the next instructions come from. */
  int line;

  /** Whether the leader interprets the routine wherever it can, so that nothing here is final. */
  boolean isOnlyFallback;

  /** Null if all steps were bound. Later errors may only follow from the first. */
  Unbound firstUnbound;

  int register() {
    return registers++;
  }

  Slot slot(VariableType type) {
    return slot(type, Set.of());
  }

  Slot slot(VariableType type, Set<Slot.Rule> rules) {
    Slot slot = new Slot(register(), type, rules);
    slotsBySql.put(slot.sql(), slot);
    return slot;
  }

  List<Slot> slots(List<Field> fields) {
    return fields.stream().map(field -> slot(field.type())).toList();
  }

  /** Returns the slot if an expression only reads one, or else null. */
  Slot slotReadBy(String sql) {
    return slotsBySql.get(sql);
  }

  /** Adds an instruction, which is made from its line once all labels have addresses. */
  void add(IntFunction<Op> ofLine) {
    entries.add(new Pending(line, ofLine));
  }

  /** Leaves room for instructions that depend on the rest of the routine. */
  void postpone(Runnable writer) {
    entries.add(new Postponed(line, writer));
  }

  void place(Label label) {
    entries.add(label);
  }

  Label here() {
    Label label = new Label();
    place(label);
    return label;
  }

  void load(Object value, int into) {
    add(at -> new Op.Load(at, value, into));
  }

  int constant(Object value) {
    int register = register();
    load(value, register);
    return register;
  }

  void copy(int from, int into) {
    add(at -> new Op.Copy(at, from, into));
  }

  void jump(Label target) {
    add(at -> new Op.Jump(at, target.address));
  }

  void jumpUnless(int condition, Label target) {
    add(at -> new Op.JumpUnless(at, condition, target.address));
  }

  void jumpIf(int condition, Label target) {
    Label otherwise = new Label();
    jumpUnless(condition, otherwise);
    jump(target);
    place(otherwise);
  }

  void next(int cursor, List<Integer> into, Label exit) {
    add(at -> new Op.Next(at, cursor, into, exit.address));
  }

  void emit(List<Slot> row) {
    add(at -> new Op.Emit(at, Slot.registers(row)));
  }

  void leave(List<Slot> results) {
    add(at -> new Op.Return(at, Slot.registers(results)));
  }

  void raise(String sqlState, String message) {
    int state = constant(sqlState);
    int text = constant(message);
    add(at -> new Op.Raise(at, false, state, text, Op.NONE, Op.NONE));
  }

  void raiseIf(int condition, String sqlState, String message) {
    Label fine = new Label();
    jumpUnless(condition, fine);
    raise(sqlState, message);
    place(fine);
  }

  /**
   * Compiles a step. As in PostgreSQL, one that cannot be bound raises its error only when it is
   * reached. A missing feature fails at once, because a handler would hide it.
   */
  void attempt(Step step) throws StatementException, SQLException {
    int start = entries.size();
    try {
      step.compile();
    } catch (StatementException e) {
      if (isOnlyFallback ? e.isGivenUp() : isFinal(e)) {
        throw e;
      }
      entries.subList(start, entries.size()).clear();
      if (firstUnbound == null && (!isOnlyFallback || isMissingFeature(e))) {
        firstUnbound = new Unbound(line, e.error().message());
      }
      String state = e.error().sqlState();
      postpone(() ->
          raise(
              mayHideErrors && PERHAPS_MISSING.contains(state) ? Refusal.UNSUPPORTED : state,
              e.error().message()));
    }
  }

  /** Whether an error stays, whatever the routine's earlier steps define or assign. */
  private static boolean isMissingFeature(StatementException e) {
    String state = e.error().sqlState();
    return state.equals(SqlState.UNDEFINED_FUNCTION.code())
        || (state.equals(Refusal.UNSUPPORTED) && e.error().message().contains("not supported"));
  }

  private static boolean isFinal(StatementException e) {
    String state = e.error().sqlState();
    return e.isGivenUp()
        || state.equals(Refusal.UNSUPPORTED)
        || state.startsWith("54")
        || state.equals(SqlState.ERROR_IN_ASSIGNMENT.code())
        || (state.equals(Refusal.SYNTAX) && UNPARSED.matcher(e.error().message()).find());
  }

  /** Returns the routine, given whether any routine of its program has WHEN OTHERS. */
  RoutineProgram.Routine finish(String name, boolean catchesOthers) {
    mayHideErrors = catchesOthers;
    List<Entry> written = List.copyOf(entries);
    entries.clear();
    for (Entry entry : written) {
      if (entry instanceof Postponed postponed) {
        line = postponed.line();
        postponed.writer().run();
      } else {
        entries.add(entry);
      }
    }
    List<Pending> code = new ArrayList<>();
    for (Entry entry : entries) {
      if (entry instanceof Label label) {
        label.address = code.size();
      } else {
        code.add((Pending) entry);
      }
    }
    return new RoutineProgram.Routine(
        name, registers, code.stream().map(op -> op.ofLine().apply(op.line())).toList());
  }
}
