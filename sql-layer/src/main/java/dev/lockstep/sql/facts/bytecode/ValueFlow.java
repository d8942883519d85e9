package dev.lockstep.sql.facts.bytecode;

import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds out from a statement's SQLite bytecode where the arguments of potentially slow functions,
 * such as {@code instr} and {@code like}, come from (see {@link PairwiseCalls}). Each argument is
 * traced back to parameters or table rows. A value of unknown origin is assumed to come from a row.
 *
 * <p>Source: sqlite.org/opcode.html.
 */
final class ValueFlow {
  /**
   * The SQL functions whose running time can grow with the product of the lengths of their first
   * two arguments.
   */
  private static final Set<String> PAIRWISE =
      Set.of(
          "instr",
          "replace",
          "trim",
          "ltrim",
          "rtrim",
          "like",
          "glob",
          "regexp",
          "json_patch",
          "jsonb_patch",
          "unhex",
          "charindex",
          "strfilter");

  /**
   * The SQL functions that can produce a large value from small arguments, as {@code
   * zeroblob(1000000)} does.
   */
  private static final Set<String> LENGTHENING = Set.of("zeroblob", "randomblob");

  private record Operation(String name, int p1, int p2, int p3, String p4) {
    private String function() {
      return SqlNames.lower(p4.substring(0, p4.indexOf('(')));
    }

    /**
     * Returns the called function's number of arguments, or a negative number if the function is
     * variadic.
     */
    private int argumentCount() {
      return Integer.parseInt(p4.substring(p4.indexOf('(') + 1, p4.indexOf(')')));
    }

    private boolean isPairwise() {
      return PAIRWISE.contains(function()) && argumentCount() > 1;
    }
  }

  /**
   * The bytecode of the statement itself, followed by the bytecode of each trigger and foreign key
   * action.
   */
  private final List<List<Operation>> programs = new ArrayList<>();

  private boolean callsPairwise;

  /**
   * Whether the statement itself, not counting its triggers, reads table rows. If not, the values
   * that it passes to its triggers are attributed to its parameters.
   */
  private boolean readsRows;

  /**
   * Maps each bytecode register to a bit mask of the possible sources of its value; see {@link
   * PairwiseCalls.Call}.
   */
  private final Map<Integer, Long> sources = new HashMap<>();

  /**
   * The bytecode registers that hold the result of one branch of a CASE or similar expression. The
   * next write to such a register belongs to another branch, so the register may end up with either
   * value.
   */
  private final Set<Integer> branching = new HashSet<>();

  private int lastWritten;

  /** Records the next instruction. */
  void add(Instruction op) {
    String name = op.opcode();
    switch (name) {
      case "Init" -> programs.add(new ArrayList<>());
      case "Function", "PureFunc" -> {
        Operation call = add(name, op, op.p4());
        callsPairwise |= call.isPairwise();
      }
      case "String8" -> add(name, op, op.p4());
      case "Column", "VColumn" -> {
        readsRows |= programs.size() == 1;
        add(name, op, null);
      }
      case "AggFinal",
          "AggValue",
          "Variable",
          "Param",
          "Copy",
          "SCopy",
          "Move",
          "Concat",
          "Integer",
          "Int64",
          "Real",
          "Null",
          "Rowid",
          "NewRowid",
          "Add",
          "Subtract",
          "Multiply",
          "Divide",
          "Remainder",
          "NotNull",
          "Goto" ->
          add(name, op, null);
      default -> {}
    }
  }

  private Operation add(String name, Instruction op, String p4) {
    Operation operation = new Operation(name, op.p1(), op.p2(), op.p3(), p4);
    programs.get(programs.size() - 1).add(operation);
    return operation;
  }

  /**
   * Returns the statement's calls of functions such as {@code instr} that could be slow because
   * their first two arguments could both be long. Returns null if there are none.
   */
  PairwiseCalls pairwiseCalls() {
    if (!callsPairwise) {
      return null;
    }
    Set<PairwiseCalls.Call> calls = new HashSet<>();
    for (List<Operation> program : programs) {
      sources.clear();
      branching.clear();
      follow(program, new HashSet<>());
      // Collect the calls only in this second pass. The bytecode may list a constant after the
      // instruction that uses it, so the first pass is needed to find the constants.
      follow(program, calls);
    }
    calls.removeIf(call -> call.first() == 0 || call.second() == 0);
    return calls.isEmpty() ? null : new PairwiseCalls(calls);
  }

  private void follow(List<Operation> program, Set<PairwiseCalls.Call> calls) {
    for (Operation operation : program) {
      int p1 = operation.p1();
      int p2 = operation.p2();
      int p3 = operation.p3();
      switch (operation.name()) {
        case "Function", "PureFunc" -> {
          if (operation.isPairwise()) {
            calls.add(new PairwiseCalls.Call(source(p2), source(p2 + 1)));
          }
          write(p3, sourceOf(operation));
        }
        case "String8" ->
            write(p2, PairwiseCalls.isLong(operation.p4()) ? PairwiseCalls.OF_A_ROW : 0);
        case "Variable" -> write(p2, PairwiseCalls.parameter(p1));
        case "Param" -> write(p2, readsRows ? PairwiseCalls.OF_A_ROW : PairwiseCalls.ANY_PARAMETER);
        case "Column", "VColumn", "AggValue" -> write(p3, PairwiseCalls.OF_A_ROW);
        case "AggFinal" -> write(p1, PairwiseCalls.OF_A_ROW);
        case "Copy" -> copy(p1, p2, p3 + 1);
        case "SCopy" -> copy(p1, p2, 1);
        case "Move" -> copy(p1, p2, p3);
        case "Concat" -> write(p3, source(p1) | source(p2));
        case "Integer", "Int64", "Real", "Null", "Rowid", "NewRowid" -> write(p2, 0);
        case "NotNull" -> branching.add(p1);
        case "Goto" -> branching.add(lastWritten);
        default -> write(p3, 0);
      }
    }
  }

  private long sourceOf(Operation call) {
    if (call.argumentCount() < 0 || LENGTHENING.contains(call.function())) {
      return PairwiseCalls.OF_A_ROW;
    }
    long source = 0;
    for (int i = 0; i < call.argumentCount(); i++) {
      source |= source(call.p2() + i);
    }
    return source;
  }

  private long source(int register) {
    return sources.getOrDefault(register, PairwiseCalls.OF_A_ROW);
  }

  private void copy(int from, int to, int count) {
    for (int i = 0; i < count; i++) {
      write(to + i, source(from + i));
    }
  }

  private void write(int register, long source) {
    sources.merge(
        register, source, (before, now) -> branching.remove(register) ? before | now : now);
    lastWritten = register;
  }
}
