package dev.lockstep.sql.facts.rows;

import dev.lockstep.sql.facts.bytecode.Instruction;
import dev.lockstep.sql.facts.rows.ControlFlow.NotUnderstoodException;
import dev.lockstep.sql.facts.rows.Schema.Tree;
import dev.lockstep.sql.runtime.function.SerialKeyFunction;
import dev.lockstep.sql.runtime.value.ArrayType;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A data-flow analysis of SQLite bytecode (constant propagation by reaching definitions).
 * Determines which values a register may hold at an instruction, and which rows a cursor may point
 * to. Values are traced through copies, temporary tables (IN lists, materialized subqueries) and
 * trigger arguments.
 */
final class DataFlow {
  /** The functions that give a row its key, so that SQLite does not choose one. */
  private static final List<String> NEVER_NULL =
      List.of("nextval", "random", SerialKeyFunction.NAME);

  private static final String NEXT_KEY = SerialKeyFunction.NAME + "(1)";

  private static final int CONVERSIONS_MAX = 4;
  private static final int NESTING_MAX = 3;
  private static final int VALUE_OF_JSON_EACH = 1;

  /** A sum in the postfix notation of {@code lockstep_number()}, where x is the next argument. */
  private static final Pattern SUM = Pattern.compile("x (x|\\d{1,18}) ([+-])");

  /**
   * A place where a bytecode instruction reads a register (a variable of SQLite's virtual machine).
   *
   * @param affinities the type conversions that are later applied to the value, one letter each
   */
  private record Use(int register, Instruction op, String affinities) {}

  private final List<Instruction> code;
  private final ControlFlow control;
  private final Schema schema;
  private final List<Instruction> calls;
  private final List<Integer> subprograms;

  /**
   * The bytecode instructions that open each of SQLite's internal table and index cursors. A key is
   * a pair: the index at which the statement's or trigger's bytecode starts, and the cursor number.
   */
  private final Map<List<Integer>, List<Instruction>> opensByCursor;

  /** The terms that the bounds of sample patterns stand for. See {@link PatternParameter}. */
  private final Map<String, Term> sampleBounds = new HashMap<>();

  private int nesting;

  DataFlow(
      List<Instruction> code, ControlFlow control, Schema schema, List<PatternParameter> sampled) {
    sampled.forEach(pattern -> sampleBounds.putAll(pattern.boundsOfSample()));
    this.code = code;
    this.control = control;
    this.schema = schema;
    opensByCursor =
        code.stream()
            .filter(op -> op.has('o'))
            .collect(Collectors.groupingBy(op -> List.of(op.start(), op.p1())));
    calls = code.stream().filter(op -> op.is("Program")).toList();
    subprograms = code.stream().map(Instruction::start).distinct().skip(1).toList();
  }

  /**
   * Returns the table or index that a bytecode cursor has open when the instruction {@code op}
   * runs. Returns null for a temporary or virtual table.
   */
  Tree tree(int cursor, Instruction op) throws SQLException {
    List<Instruction> opens = opensByCursor.getOrDefault(List.of(op.start(), cursor), List.of());
    if (opens.size() > 1 && opens.stream().allMatch(open -> open.is("ReopenIdx"))) {
      // Each branch of an OR reopens one cursor on its index. The code after the branches uses that
      // cursor only if all have the same index.
      opens =
          opens.stream()
              .filter(open -> open.at() < op.at())
              .reduce((earlier, later) -> later)
              .map(List::of)
              .orElse(opens);
    } else if (opens.size() > 1) {
      opens = control.reaching(op, open -> open.has('o') && open.p1() == cursor);
      if (!opens.stream().allMatch(this::opensCounters)) {
        // AUTOINCREMENT borrows cursor 0 before and after the statement, and closes it again.
        opens = opens.stream().filter(open -> !opensCounters(open)).toList();
      }
    }
    if (opens.stream().noneMatch(Instruction::opensTree)) {
      return null;
    }
    int root = opens.get(0).p2();
    if (opens.stream().anyMatch(open -> !open.opensTree() || open.p2() != root)) {
      throw new NotUnderstoodException(op);
    }
    return schema.tree(root);
  }

  private boolean opensCounters(Instruction open) {
    return open.opensTree() && schema.tableOf(open.p2()).equals(StatementRanges.COUNTERS);
  }

  /**
   * Returns the instructions that may have selected the row that {@code op} works on.
   *
   * @param cursor the number of a bytecode cursor, which is SQLite's internal pointer to a row of a
   *     table or index
   */
  List<Instruction> seeks(int cursor, Instruction op) {
    List<Instruction> seeks = new ArrayList<>();
    for (Instruction move : control.reaching(op, earlier -> moves(earlier, cursor))) {
      if (move.is("DeferredSeek")) {
        seeks.addAll(seeks(move.p1(), move));
      } else {
        seeks.add(move);
      }
    }
    return seeks;
  }

  private static boolean moves(Instruction op, int cursor) {
    return op.is("DeferredSeek") ? op.p3() == cursor : op.has('m') && op.p1() == cursor;
  }

  /** Whether the program jumps over a seek if this register of its key is NULL. */
  boolean skipsIfNull(int register, Instruction seek) {
    Predicate<Instruction> guards =
        op ->
            op.is("IsNull")
                && op.p1() == register
                && op.at() < seek.at()
                && op.target() > seek.at();
    List<Instruction> nearest =
        control.reaching(seek, guards.or(op -> op.writes(register) && !op.is("Affinity")));
    return !nearest.isEmpty() && nearest.stream().allMatch(guards);
  }

  List<Instruction> definitions(int register, Instruction op) {
    return control.reaching(op, earlier -> earlier.writes(register));
  }

  /**
   * Returns the MakeRecord instruction that produced the register's value, or null if the value may
   * have another source.
   */
  Instruction record(int register, Instruction op) {
    List<Instruction> found = definitions(register, op);
    boolean made = found.size() == 1 && found.get(0).is("MakeRecord");
    return made && found.get(0).p3() == register ? found.get(0) : null;
  }

  /**
   * Returns the values that one field of a row or index entry may have.
   *
   * @param record the MakeRecord bytecode instruction that builds the row or entry; if null, the
   *     value is unknown
   */
  List<Term> field(Instruction record, int field) throws SQLException {
    return record == null || field >= record.p2()
        ? List.of(Term.Computed.UNKNOWN)
        : values(record.p1() + field, record, affinity(record.p4(), field));
  }

  /**
   * Returns the values that a register may hold before an instruction; never empty.
   *
   * @param affinity the affinity that the instruction applies to the value
   */
  List<Term> values(int register, Instruction op, char affinity) throws SQLException {
    if (nesting == NESTING_MAX) {
      return List.of(Term.Computed.UNKNOWN);
    }
    nesting++;
    Search search = new Search(op);
    search.follow(register, op, prepend(affinity, ""));
    while (!search.pending.isEmpty()) {
      Use use = search.pending.poll();
      for (Instruction definition : definitions(use.register(), use.op())) {
        search.visit(definition, use.register(), use.affinities());
      }
    }
    nesting--;
    return search.terms.isEmpty() ? List.of(Term.Computed.UNKNOWN) : List.copyOf(search.terms);
  }

  private static char affinity(String affinities, int field) {
    return affinities == null || field >= affinities.length()
        ? SqliteValues.BLOB
        : affinities.charAt(field);
  }

  private static String prepend(char affinity, String later) {
    // SQLite's bytecode names each type conversion (affinity) by a letter. Treat INTEGER (D) and
    // FLEXNUM (F) as NUMERIC, since all three give values that compare the same.
    char first = affinity == 'D' || affinity == 'F' ? SqliteValues.NUMERIC : affinity;
    return first <= SqliteValues.BLOB || later.indexOf(first) == 0 ? later : first + later;
  }

  /** A backward search through the bytecode that collects the values one register may hold. */
  private final class Search {
    final Instruction user;
    final Set<Term> terms = new LinkedHashSet<>();
    final Set<Use> seen = new HashSet<>();
    final ArrayDeque<Use> pending = new ArrayDeque<>();

    Search(Instruction user) {
      this.user = user;
    }

    void follow(int register, Instruction op, String affinities) {
      Use use = new Use(register, op, affinities);
      if (affinities.length() > CONVERSIONS_MAX) {
        terms.add(Term.Computed.UNKNOWN);
      } else if (seen.add(use)) {
        pending.add(use);
      }
    }

    void add(Term term, String affinities) {
      Term converted = term;
      for (int i = 0; i < affinities.length() && !term.equals(Term.Literal.NULL); i++) {
        converted = new Term.Converted(converted, affinities.charAt(i));
      }
      terms.add(converted);
    }

    void visit(Instruction op, int register, String later) throws SQLException {
      switch (op.opcode()) {
        case "Variable" -> add(new Term.Parameter(op.p1() - 1), later);
        case "Integer", "Int64", "Real", "String8" -> add(literal(op), later);
        case "Null", "SoftNull" -> add(Term.Literal.NULL, later);
        case "Copy", "SCopy", "IntCopy", "Move" -> follow(op.p1() + register - op.p2(), op, later);
        case "MustBeInt" -> follow(register, op, prepend(SqliteValues.NUMERIC, later));
        case "Cast" -> follow(register, op, prepend(Character.toLowerCase((char) op.p2()), later));
        case "Affinity", "MakeRecord", "TypeCheck" -> convert(op, register, later);
        case "Column" -> column(op, op.p2(), later);
        case "VColumn" -> virtualColumn(op, later);
        case "Rowid", "IdxRowid" -> column(op, Table.ROWID, later);
        case "RowSetRead" ->
            control.all("RowSetAdd", op.p1(), op).forEach(add -> follow(add.p2(), add, later));
        case "IfNullRow" -> {
          add(Term.Literal.NULL, later);
          follow(register, op, later);
        }
        case "AggStep", "AggFinal" -> aggregate(op, register, later);
        case "Add", "Subtract" -> add(sum(op), later);
        case "NewRowid" -> newRowid(op, register, later);
        case "Param" -> argument(op, later);
        case "Concat" -> call(TextFunction.CONCATENATION, op, later, op.p2(), op.p1());
        case "Function" -> function(op, later);
        default -> add(Term.Computed.UNKNOWN, "");
      }
    }

    private void virtualColumn(Instruction op, String later) throws SQLException {
      Term member = op.p2() == VALUE_OF_JSON_EACH ? member(op) : null;
      if (member == null) {
        add(Term.Computed.UNKNOWN, "");
      } else {
        add(member, later);
        // A NULL array has NULL as its only member.
        add(Term.Literal.NULL, later);
      }
    }

    private void function(Instruction op, String later) throws SQLException {
      TextFunction function = TextFunction.UNARY.get(op.p4());
      if (function != null) {
        call(function, op, later, op.p2());
      } else if (NEXT_KEY.equals(op.p4())) {
        add(new Term.ReservedKey(), "");
      } else if (op.calls("lockstep_number")) {
        add(formula(op), later);
      } else {
        add(new Term.Computed(NEVER_NULL.stream().noneMatch(op::calls)), "");
      }
    }

    private void call(TextFunction function, Instruction op, String later, int... registers)
        throws SQLException {
      List<Term> arguments = new ArrayList<>();
      for (int register : registers) {
        List<Term> argument = values(register, op, SqliteValues.TEXT);
        if (!isConstant(argument)) {
          add(Term.Computed.UNKNOWN, "");
          return;
        }
        arguments.add(argument.get(0));
      }
      add(new Term.Call(function, arguments), later);
    }

    private void convert(Instruction op, int register, String later) throws SQLException {
      if (op.is("MakeRecord") && register == op.p3()) {
        add(Term.Computed.UNKNOWN, "");
        return;
      }
      String affinities =
          op.is("TypeCheck")
              ? schema.table(SqlNames.lower(op.p4())).strictAffinities.toString()
              : op.p4();
      follow(register, op, prepend(affinity(affinities, register - op.p1()), later));
    }

    /**
     * Traces the result of an aggregate function back to its source. The result of min() or max()
     * is one of the inputs. The result of any other aggregate is recorded as unknown.
     */
    private void aggregate(Instruction op, int register, String later) {
      if (!op.calls("min") && !op.calls("max")) {
        add(Term.Computed.UNKNOWN, "");
        return;
      }
      follow(register, op, later);
      if (op.is("AggStep")) {
        follow(op.p2(), op, later);
      }
    }

    private void newRowid(Instruction op, int register, String later) throws SQLException {
      Instruction test = code.get(op.at() - 1);
      boolean ifNull = test.is("NotNull") && test.p1() == register;
      for (Term given :
          ifNull ? values(register, test, SqliteValues.NUMERIC) : List.of(Term.Literal.NULL)) {
        // A newly generated rowid normally needs no type conversion. But when a trigger reads it,
        // as NEW.rowid, it is converted like any other value.
        boolean own = op.start() == user.start() && later.indexOf(SqliteValues.TEXT) < 0;
        add(new Term.NewRowid(given), own ? "" : prepend(SqliteValues.NUMERIC, later));
      }
    }

    /**
     * Traces a value that a trigger reads, such as {@code NEW.x}, back to the instruction that
     * calls the trigger. EXPLAIN does not name the triggers' subprograms, but lists them in order
     * of first call. The n-th call therefore belongs to the n-th subprogram.
     */
    private void argument(Instruction op, String later) {
      if (calls.size() == subprograms.size()) {
        Instruction call = calls.get(subprograms.indexOf(op.start()));
        follow(call.p1() + op.p1(), call, later);
      } else {
        add(Term.Computed.UNKNOWN, "");
      }
    }

    private void column(Instruction op, int field, String later) throws SQLException {
      if (!control.all("NullRow", op.p1(), op).isEmpty()) {
        add(Term.Literal.NULL, later);
      }
      Tree tree = tree(op.p1(), op);
      if (tree == null) {
        temporaryColumn(op, field, later);
        return;
      }
      int column = field == Table.ROWID ? field : tree.fields().get(field).column();
      for (Instruction seek : seeks(op.p1(), op)) {
        add(
            column == Table.EXPRESSION ? Term.Computed.UNKNOWN : new Term.Cell(seek.at(), column),
            later);
      }
    }

    private void temporaryColumn(Instruction op, int field, String later) throws SQLException {
      int cursor = op.p1();
      List<Instruction> inserts = new ArrayList<>();
      for (Instruction insert : control.all("Insert", cursor, op)) {
        // AUTOINCREMENT stores its counter through cursor 0, too.
        if (tree(cursor, insert) == null) {
          inserts.add(insert);
        }
      }
      inserts.addAll(control.all("IdxInsert", cursor, op));
      if (inserts.isEmpty()
          || code.stream()
              .anyMatch(dup -> dup.is("OpenDup") && (dup.p1() == cursor || dup.p2() == cursor))) {
        add(Term.Computed.UNKNOWN, "");
      }
      for (Instruction insert : inserts) {
        Instruction record = record(insert.p2(), insert);
        if (field == Table.ROWID && insert.is("Insert")) {
          follow(insert.p3(), insert, later);
        } else if (record != null && field >= 0 && field < record.p2()) {
          follow(record.p1() + field, record, prepend(affinity(record.p4(), field), later));
        } else {
          add(Term.Computed.UNKNOWN, "");
        }
      }
    }
  }

  /** Recognizes a column of {@code json_each(lockstep_array_members(?, type))}, or returns null. */
  private Term member(Instruction column) throws SQLException {
    List<Instruction> starts = control.all("VFilter", column.p1(), column);
    if (starts.size() != 1) {
      return null;
    }
    // The registers of VFilter hold the plan, the number of arguments, and the arguments.
    List<Instruction> sources = definitions(starts.get(0).p3() + 2, starts.get(0));
    if (sources.size() == 1 && (sources.get(0).is("Copy") || sources.get(0).is("SCopy"))) {
      sources = definitions(sources.get(0).p1(), sources.get(0));
    }
    if (sources.size() != 1 || !sources.get(0).calls("lockstep_array_members")) {
      return null;
    }
    Instruction call = sources.get(0);
    List<Term> array = values(call.p2(), call, SqliteValues.BLOB);
    List<Term> type = values(call.p2() + 1, call, SqliteValues.BLOB);
    return isConstant(array)
            && isConstant(type)
            && array.get(0) instanceof Term.Parameter parameter
            && type.get(0) instanceof Term.Literal name
        ? new Term.Member(parameter, ArrayType.of(ColumnType.of(String.valueOf(name.constant()))))
        : null;
  }

  private Term sum(Instruction op) throws SQLException {
    return sum(
        values(op.p2(), op, SqliteValues.BLOB),
        op.is("Add"),
        values(op.p1(), op, SqliteValues.BLOB));
  }

  private static Term sum(List<Term> left, boolean adds, List<Term> right) {
    return isConstant(left) && isConstant(right)
        ? new Term.Sum(left.get(0), adds ? 1 : -1, right.get(0))
        : Term.Computed.UNKNOWN;
  }

  /** Returns the result of the standard mode's arithmetic, if that is one sum or difference. */
  private Term formula(Instruction call) throws SQLException {
    List<Term> first = values(call.p2(), call, SqliteValues.BLOB);
    Matcher formula =
        SUM.matcher(
            first.size() == 1 && first.get(0) instanceof Term.Literal text
                ? String.valueOf(text.constant())
                : "");
    if (!formula.matches()) {
      return Term.Computed.UNKNOWN;
    }
    List<Term> right =
        formula.group(1).equals("x")
            ? values(call.p2() + 2, call, SqliteValues.BLOB)
            : List.of(new Term.Literal(Long.valueOf(formula.group(1))));
    return sum(values(call.p2() + 1, call, SqliteValues.BLOB), formula.group(2).equals("+"), right);
  }

  /**
   * Returns whether a register is known to be constant while the statement runs. That requires
   * exactly one possible value, which is a parameter, a literal, or a sum or known function of
   * those.
   *
   * @param terms the register's possible values
   */
  static boolean isConstant(List<Term> terms) {
    Term origin = terms.isEmpty() ? null : terms.get(0).origin();
    return terms.size() == 1
        && (origin instanceof Term.Parameter
            || origin instanceof Term.Literal
            || origin instanceof Term.Sum
            || origin instanceof Term.Call);
  }

  private Term literal(Instruction op) {
    long bits = ((long) op.p3() << Integer.SIZE) | Integer.toUnsignedLong(op.p1());
    return switch (op.opcode()) {
      case "Integer" -> new Term.Literal((long) op.p1());
      case "Int64" -> new Term.Literal(op.p4() == null ? bits : Long.parseLong(op.p4()));
      case "Real" ->
          op.p4() == null ? new Term.Literal(Double.longBitsToDouble(bits)) : Term.Computed.UNKNOWN;
      default -> op.p4() == null ? Term.Computed.UNKNOWN : text(op);
    };
  }

  private Term text(Instruction op) {
    if (op.p3() == 0) {
      return new Term.Literal(op.p4());
    }
    // Operand P3 marks the bound of a prefix. An upper bound may be invalid UTF-8, which Java reads
    // with a replacement character.
    return op.p4().contains("\uFFFD")
        ? Term.Computed.UNKNOWN
        : new Term.PrefixBound(sampleBounds.getOrDefault(op.p4(), new Term.Literal(op.p4())));
  }
}
