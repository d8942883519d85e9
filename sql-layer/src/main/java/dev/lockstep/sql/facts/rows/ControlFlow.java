package dev.lockstep.sql.facts.rows;

import dev.lockstep.sql.facts.bytecode.Instruction;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** The control-flow graph of a compiled statement, which is searched backwards. */
final class ControlFlow {
  /** Signals that a statement's bytecode is too large to analyse, or has an unrecognised form. */
  static final class NotUnderstoodException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    NotUnderstoodException(Instruction where) {
      super(where.toString(), null, false, false);
    }
  }

  /**
   * The maximum number of instructions that one analysis may visit, which limits it to some tens of
   * milliseconds.
   */
  private static final int STEPS_MAX = 2_000_000;

  private record Operand(int start, String opcode, int p1) {}

  private final List<Instruction> code;
  private final List<List<Instruction>> predecessors = new ArrayList<>();
  private final Map<Operand, List<Instruction>> byOperand = new HashMap<>();

  /**
   * Marks visited instructions. Searches of the graph are numbered, and each element holds the
   * number of the last search that reached that instruction, so the array never needs clearing.
   */
  private final int[] lastSearch;

  private int search;
  private int steps;

  ControlFlow(List<Instruction> code) {
    this.code = code;
    lastSearch = new int[code.size()];
    for (Instruction op : code) {
      if (op.traits() == null) {
        throw new NotUnderstoodException(op);
      }
      predecessors.add(new ArrayList<>(2));
      byOperand
          .computeIfAbsent(new Operand(op.start(), op.opcode(), op.p1()), key -> new ArrayList<>())
          .add(op);
    }
    code.forEach(this::addEdges);
  }

  /**
   * Returns the bytecode instructions with the given opcode and first operand (P1). Searches only
   * the main statement or trigger that contains the instruction {@code beside}.
   */
  List<Instruction> all(String opcode, int p1, Instruction beside) {
    return byOperand.getOrDefault(new Operand(beside.start(), opcode, p1), List.of());
  }

  private void addEdges(Instruction op) {
    if (op.has('j') && op.p2() > 0) {
      addEdge(op, op.target());
    }
    if (!op.has('e') || (op.is("Return") && op.p3() != 0) || (op.has('j') && op.p2() == 0)) {
      addEdge(op, op.at() + 1);
    }
    switch (op.opcode()) {
      case "Jump" -> {
        addEdge(op, op.start() + op.p1());
        addEdge(op, op.start() + op.p3());
      }
      case "Return" -> all("Gosub", op.p1(), op).forEach(call -> addEdge(op, call.at() + 1));
      case "EndCoroutine" -> addCoroutine(op);
      default -> {}
    }
  }

  /**
   * Adds the jumps into and out of a coroutine in SQLite's bytecode to the graph. A Yield
   * instruction switches between the coroutine and its caller, so every Yield inside is connected
   * with every Yield outside.
   */
  private void addCoroutine(Instruction end) {
    List<Instruction> inits = all("InitCoroutine", end.p1(), end);
    if (inits.isEmpty() || all("EndCoroutine", end.p1(), end).size() > 1) {
      throw new NotUnderstoodException(end);
    }
    int entry = end.start() + inits.get(0).p3();
    Predicate<Instruction> inside = op -> op.at() >= entry && op.at() < end.at();
    List<Instruction> yields = all("Yield", end.p1(), end);
    for (Instruction caller : yields.stream().filter(inside.negate()).toList()) {
      addEdge(caller, entry);
      addEdge(end, caller.target());
      for (Instruction producer : yields.stream().filter(inside).toList()) {
        addEdge(caller, producer.at() + 1);
        addEdge(producer, caller.at() + 1);
      }
    }
  }

  private void addEdge(Instruction from, int to) {
    spend(from);
    if (to < code.size() && code.get(to).start() == from.start()) {
      predecessors.get(to).add(from);
    }
  }

  /**
   * Walks backwards from the instruction {@code op} along every execution path, and returns the
   * nearest instruction on each path that satisfies the test.
   */
  List<Instruction> reaching(Instruction op, Predicate<Instruction> test) {
    List<Instruction> found = new ArrayList<>();
    search++;
    ArrayDeque<Instruction> pending = new ArrayDeque<>(predecessors.get(op.at()));
    while (!pending.isEmpty()) {
      Instruction earlier = pending.poll();
      spend(earlier);
      if (lastSearch[earlier.at()] != search) {
        lastSearch[earlier.at()] = search;
        if (test.test(earlier)) {
          found.add(earlier);
        } else {
          pending.addAll(predecessors.get(earlier.at()));
        }
      }
    }
    return found;
  }

  private void spend(Instruction where) {
    if (++steps > STEPS_MAX) {
      throw new NotUnderstoodException(where);
    }
  }
}
