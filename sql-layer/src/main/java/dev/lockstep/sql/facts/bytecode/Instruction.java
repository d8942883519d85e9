package dev.lockstep.sql.facts.bytecode;

import dev.lockstep.sql.runtime.inverted.Candidates;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.sqlite.core.CoreStatement;

/**
 * One SQLite bytecode instruction, as listed by EXPLAIN. The programs of triggers and foreign key
 * actions follow the main program, each with its own addresses, registers and cursors.
 *
 * <p>Source: sqlite.org/opcode.html. The opcodes are not a stable interface, so run {@code
 * RangesPropertyTest} when upgrading SQLite.
 *
 * @param at the instruction's index in the whole listing
 * @param start the index of the first instruction of the same program
 * @param traits what the opcode does, in the letters of {@link #TRAITS}; null for an unknown opcode
 */
public record Instruction(
    int at, int start, String opcode, int p1, int p2, int p3, String p4, int p5, String traits) {

  /**
   * Maps each known opcode to characters that describe its behaviour.
   *
   * <ul>
   *   <li>1, 2, 3: writes the register named by operand P1, P2 or P3
   *   <li>j: may jump to P2
   *   <li>e: never falls through to the next instruction
   *   <li>r: may read any register that an operand names
   *   <li>o: opens cursor P1
   *   <li>m: searches for a row and moves cursor P1 there
   * </ul>
   */
  private static final Map<String, String> TRAITS = new HashMap<>();

  static {
    define("", "Transaction Noop Explain Trace Abortable ReleaseReg Permutation Compare FkCheck");
    define("", "FkCounter ResultRow Close ColumnsUsed SeekHit FinishSeek ResetCount TableLock");
    define("", "CursorHint CursorLock CursorUnlock ResetSorter ClrSubtype SetSubtype FilterAdd");
    define("", "SeekEnd IdxDelete Delete Insert IdxInsert SorterInsert NullRow RowCell Clear");
    define("", "TypeCheck Affinity RealAffinity DeferredSeek RowSetAdd Move MemMax HaltIfNull");
    define("1", "CollSeq AddImm SoftNull AggFinal Cast");
    define("2", "Integer Int64 Real String8 String Blob Variable Null BeginSubrtn Param Rowid");
    define("2", "IdxRowid NewRowid Sequence Count RowData SorterData GetSubtype VInitIn");
    define("2r", "Copy SCopy IntCopy Not BitNot IsTrue ZeroOrNull OffsetLimit");
    define("3", "Column VColumn Offset MakeRecord AggStep AggStep1 AggInverse AggValue");
    define("3r", "Add Subtract Multiply Divide Remainder Concat BitAnd BitOr ShiftLeft");
    define("3r", "ShiftRight And Or Function PureFunc");
    define("o", "OpenRead OpenWrite ReopenIdx OpenEphemeral OpenAutoindex OpenDup OpenPseudo");
    define("o", "SorterOpen VOpen");
    define("j", "Once ElseEq IfNotOpen IfNoHope IfEmpty Sort SorterSort SorterNext Next Prev");
    define("j", "IdxGT IdxGE IdxLT IdxLE RowSetTest Program FkIfZero Filter SeekScan");
    define("j", "SequenceTest SorterCompare VFilter VNext");
    define("jr", "If IfNot IsNull NotNull IsType Eq Ne Lt Le Gt Ge");
    define("j1", "IfPos IfNotZero DecrJumpZero MustBeInt");
    define("j3", "IfNullRow RowSetRead");
    define("jm", "Rewind Last SeekGE SeekGT SeekLE SeekLT SeekRowid NotExists Found NotFound");
    define("jm", "NoConflict");
    define("je", "Init Goto Gosub Jump InitCoroutine");
    define("e", "Halt Return Yield EndCoroutine");
  }

  private static void define(String traits, String opcodes) {
    for (String opcode : opcodes.split(" ", -1)) {
      TRAITS.put(opcode, traits);
    }
  }

  /** Returns the bytecode that SQLite compiles for a statement. */
  public static List<Instruction> explain(Connection connection, String sql) throws SQLException {
    List<Instruction> code = new ArrayList<>();
    explain(connection, sql, Map.of(), code::add);
    return code;
  }

  /**
   * Hands a statement's bytecode to a reader, without keeping it.
   *
   * @param bound the texts to compile the statement with, by the 1-based number of their parameter
   */
  public static void explain(
      Connection connection, String sql, Map<Integer, String> bound, Consumer<Instruction> reader)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(explaining(sql))) {
      for (Map.Entry<Integer, String> parameter : bound.entrySet()) {
        statement.setString(parameter.getKey(), parameter.getValue());
      }
      try (ResultSet row = statement.executeQuery()) {
        for (int at = 0; row.next(); at++) {
          reader.accept(read(at, (CoreStatement) statement));
        }
      }
    }
  }

  /**
   * Returns the EXPLAIN for an analysis. A search of an inverted index counts as the scan that it
   * replaces: it needs the same rights, and depends on the same rows.
   */
  public static String explaining(String sql) {
    return Program.EXPLAIN + Candidates.without(sql);
  }

  /** Reads the current row directly, which is faster than the getters of a result set. */
  private static Instruction read(int at, CoreStatement explain) throws SQLException {
    return explain.pointer.safeRun((database, row) -> {
      String opcode = database.column_text(row, 1);
      return new Instruction(
          at,
          at - database.column_int(row, 0),
          opcode,
          database.column_int(row, 2),
          database.column_int(row, 3),
          database.column_int(row, 4),
          database.column_text(row, 5),
          database.column_int(row, 6),
          TRAITS.get(opcode));
    });
  }

  /** Returns the instruction's index in its own program. */
  int address() {
    return at - start;
  }

  public boolean is(String name) {
    return opcode.equals(name);
  }

  public boolean has(char trait) {
    return traits.indexOf(trait) >= 0;
  }

  /**
   * Whether this instruction opens a stored b-tree, with the root page in P2 and the database in
   * P3.
   */
  public boolean opensTree() {
    return is("OpenRead") || is("OpenWrite") || is("ReopenIdx");
  }

  public boolean calls(String function) {
    return (opcode.startsWith("Agg") || is("Function"))
        && p4 != null
        && p4.startsWith(function + "(");
  }

  /**
   * Returns the index of the instruction that this instruction jumps to, counted from the start of
   * the EXPLAIN output.
   */
  public int target() {
    return start + p2;
  }

  /** Whether this instruction may change the register. */
  public boolean writes(int register) {
    return switch (opcode) {
      case "Null" -> register >= p2 && register <= Math.max(p2, p3);
      case "Copy" -> isAmong(register, p2, p3 + 1);
      case "Move" -> isAmong(register, p2, p3);
      case "Affinity", "TypeCheck" -> isAmong(register, p1, p2);
      case "MakeRecord" -> register == p3 || (p4 != null && isAmong(register, p1, p2));
      default ->
          (register == p1 && has('1'))
              || (register == p2 && has('2'))
              || (register == p3 && has('3'));
    };
  }

  /**
   * Whether this instruction may read the register. The answer is reliable only for registers that
   * hold the column values of a row about to be written.
   */
  public boolean reads(int register) {
    return switch (opcode) {
      case "Copy" -> isAmong(register, p1, p3 + 1);
      case "Program" -> register >= p1;
      default -> has('r') && (register == p1 || register == p3 || (register == p2 && !has('j')));
    };
  }

  /** Whether {@link #reads} can be true for any register. */
  public boolean mayRead() {
    return is("Copy") || is("Program") || has('r');
  }

  private static boolean isAmong(int register, int first, int count) {
    return register >= first && register < first + count;
  }
}
