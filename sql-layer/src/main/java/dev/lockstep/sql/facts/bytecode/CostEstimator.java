package dev.lockstep.sql.facts.bytecode;

import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Estimates a {@link StatementCost} from the bytecode that EXPLAIN lists, including the bytecode of
 * triggers and foreign key actions.
 *
 * <p>Source: sqlite.org/opcode.html.
 */
final class CostEstimator {
  /**
   * A statement that scans no tables counts as fast if it executes at most this many bytecode
   * instructions in the worst case.
   */
  private static final double SHORT_OPERATIONS_MAX = 1_000_000;

  /** Functions whose result is small, whatever their arguments are. */
  private static final Set<String> SMALL_RESULTS =
      Set.of(
          ("abs avg ceil ceiling changes count current_date current_time current_timestamp date"
               + " datetime floor glob instr json_array_length json_type json_valid julianday"
               + " last_insert_rowid length like lockstep_lock lockstep_unlock mod nextval"
               + " octet_length random round sign sum time total total_changes trunc typeof unicode"
               + " unixepoch lockstep_number lockstep_sum lockstep_avg lockstep_datetime"
               + " lockstep_field lockstep_exact lockstep_decimal_max lockstep_decimal_min"
               + " lockstep_decimal_of_key lockstep_decimal_sum_agg"
               + " lockstep_decimal_rounded_sum_agg lockstep_date_trunc lockstep_digits"
               + " lockstep_math lockstep_real_text")
              .split(" "));

  /**
   * Maps each bytecode cursor number to the table or index that the cursor has open. A table or
   * index is identified by its root page number.
   */
  private final Map<Integer, Integer> cursorRoots = new HashMap<>();

  /**
   * The columns that the current bytecode program has read, and the registers that it has copied.
   * Reading or copying one of them again counts as a further value held in memory.
   */
  private final Set<List<Integer>> loaded = new HashSet<>();

  private final Set<Integer> scannedRoots = new HashSet<>();

  /**
   * Counts the table rows that the statement holds in memory. Each element stands for one row, and
   * is the root page number of that row's table. A column that is read twice counts as a second
   * row.
   */
  private final List<Integer> heldRoots = new ArrayList<>();

  private int operations;
  private int transientLoops;

  /**
   * The number of loops over stored tables, excluding loops that stop at their first match, such as
   * the lookup of an AUTOINCREMENT counter.
   */
  private int fullScans;

  private int subprogramCalls;
  private int computedValues;
  private boolean walksRows;
  private boolean recursive;
  private String previous = "";

  /**
   * Instructions before this bytecode address are left out of the estimate. They belong to a
   * section that SQLite runs only while a foreign key is violated.
   */
  private int violationCheckEnd;

  /** Adds the instruction in the current row of an EXPLAIN result to the estimate. */
  void add(Instruction op) {
    String opcode = op.opcode();
    int p1 = op.p1();
    int p2 = op.p2();
    operations++;
    if (opcode.equals("Init")) {
      cursorRoots.clear();
      loaded.clear();
      violationCheckEnd = 0;
    } else if (op.address() < violationCheckEnd) {
      return;
    }
    switch (opcode) {
      case "OpenRead", "OpenWrite", "ReopenIdx" -> cursorRoots.put(p1, p2);
      case "FkIfZero" -> violationCheckEnd = p2;
      case "Next", "Prev" -> loopOver(p1);
      case "InitCoroutine", "SorterNext", "RowSetRead" -> transientLoops++;
      case "Program" -> subprogramCalls++;
      case "VNext", "Count", "Clear", "Destroy", "SqlExec", "ParseSchema" -> walksRows = true;
      // Assume that any write to a virtual table scans rows. For example, inserting the command
      // 'rebuild' into a full-text table makes it reread its content, which may come from a view.
      case "VUpdate" -> walksRows = true;
      // Detect WITH RECURSIVE: only a recursive query has a Rewind instruction directly followed by
      // NullRow.
      case "NullRow" -> recursive |= previous.equals("Rewind");
      case "Column" -> readColumn(p1, p2);
      case "Copy" -> computedValues += loaded.add(List.of(p1)) ? 0 : op.p3() + 1;
      case "Concat", "VColumn" -> computedValues++;
      case "Function", "PureFunc", "AggStep" -> call(op.p4());
      default -> {}
    }
    previous = opcode;
  }

  private void loopOver(int cursor) {
    Integer root = cursorRoots.get(cursor);
    if (root == null) {
      transientLoops++;
    } else {
      scannedRoots.add(root);
      fullScans += previous.equals("Goto") ? 0 : 1;
    }
  }

  private void readColumn(int cursor, int column) {
    boolean newRow = loaded.add(List.of(cursor, -1));
    boolean newColumn = loaded.add(List.of(cursor, column));
    Integer root = cursorRoots.get(cursor);
    if (root != null && (newRow || !newColumn)) {
      heldRoots.add(root);
    } else if (!newColumn) {
      computedValues++;
    }
  }

  /**
   * Counts a function call's result as a potentially large value, unless the function is known to
   * return small results.
   *
   * @param function the function as EXPLAIN lists it, with its argument count in parentheses
   */
  private void call(String function) {
    if (!SMALL_RESULTS.contains(SqlNames.lower(function.substring(0, function.indexOf('('))))) {
      computedValues++;
    }
  }

  /**
   * Returns the estimated cost.
   *
   * @param smallRoots the root pages of tables with only a few small rows: sequences and {@code
   *     sqlite_sequence}
   */
  StatementCost cost(Set<Integer> smallRoots, PairwiseCalls calls) {
    int rows = (int) heldRoots.stream().filter(root -> !smallRoots.contains(root)).count();
    return new StatementCost(loops(smallRoots), rows + computedValues, calls);
  }

  private StatementCost.Loops loops(Set<Integer> smallRoots) {
    if (recursive) {
      return StatementCost.Loops.RECURSIVE;
    }
    // Estimate the worst-case number of operations. Assume that all loops over temporary tables are
    // nested, and that each trigger fires further triggers, doubling the work. The statement fills
    // its temporary tables itself, so assume that each has at most one row per instruction.
    double worst = Math.pow(operations, transientLoops) * Math.pow(2, subprogramCalls);
    // Scanning is cheap only if all scanned tables are small and there is at most one full scan.
    // Several scans could be nested, which multiplies their row counts.
    boolean scansLittle = smallRoots.containsAll(scannedRoots) && fullScans <= 1;
    return walksRows || !scansLittle || worst > SHORT_OPERATIONS_MAX
        ? StatementCost.Loops.OVER_ROWS
        : StatementCost.Loops.NONE;
  }
}
