package dev.lockstep.sql.routine.procedure;

import dev.lockstep.sql.facts.bytecode.Instruction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The only loop over a stored table in a statement's bytecode.
 *
 * @param root the root page of the table or index; {@link #NO_TABLE} for a loop over a bound array
 * @param endsAtFirstMatch whether it is SQLite's shortcut for {@code min} and {@code max}
 */
record TableLoop(int root, boolean endsAtFirstMatch) {

  static final int NO_TABLE = 0;

  /** Returns null if there are several such loops, nested loops, or loops in triggers. */
  static TableLoop of(List<Instruction> code) {
    Map<Integer, Integer> roots = new HashMap<>();
    List<TableLoop> loops = new ArrayList<>();
    int previousLoopEnd = 0;
    int violationCheckEnd = 0;
    for (Instruction op : code) {
      if (op.at() < violationCheckEnd) {
        continue;
      } else if (op.opensTree()) {
        roots.put(op.p1(), op.p2());
      }
      switch (op.opcode()) {
        // SQLite runs the instructions up to the target only while a foreign key is violated.
        case "FkIfZero" -> violationCheckEnd = op.target();
        case "Next", "Prev", "SorterNext", "VNext" -> {
          if (op.start() > 0 || op.target() <= previousLoopEnd) {
            return null;
          } else if (op.is("VNext") || roots.containsKey(op.p1())) {
            Instruction last = code.get(op.at() - 1);
            boolean leaves = last.is("Goto") && last.target() > op.at();
            loops.add(new TableLoop(roots.getOrDefault(op.p1(), NO_TABLE), leaves));
          }
          previousLoopEnd = op.at();
        }
        case "Count" -> loops.add(new TableLoop(roots.getOrDefault(op.p1(), NO_TABLE), false));
        // Windows and shared common tables read their rows again through a second cursor.
        case "OpenDup", "OpenAutoindex", "Clear", "VUpdate" -> {
          return null;
        }
        default -> {}
      }
    }
    return loops.size() == 1 && (loops.get(0).root != NO_TABLE || roots.isEmpty())
        ? loops.get(0)
        : null;
  }
}
