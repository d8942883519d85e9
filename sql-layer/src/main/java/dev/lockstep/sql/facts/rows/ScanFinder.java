package dev.lockstep.sql.facts.rows;

import dev.lockstep.sql.facts.bytecode.Instruction;
import dev.lockstep.sql.facts.rows.Scan.Between;
import dev.lockstep.sql.facts.rows.Scan.Equal;
import dev.lockstep.sql.facts.rows.Schema.Field;
import dev.lockstep.sql.facts.rows.Schema.Tree;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Determines which rows each seek in a statement's SQLite bytecode can find. A seek is an
 * instruction that searches a table or index.
 */
final class ScanFinder {
  /** SQLite's OE_Abort code in operand P2 of the Halt opcode, which aborts the statement. */
  private static final int ABORT = 2;

  private static final Field ROWID = new Field(Table.ROWID, 0, false);
  private static final Set<String> END_TESTS = Set.of("IdxGT", "IdxGE", "IdxLT", "IdxLE");
  private static final Set<String> LOOKUPS =
      Set.of("SeekRowid", "NotExists", "Found", "NotFound", "NoConflict");

  private final List<Instruction> code;
  private final ControlFlow control;
  private final DataFlow data;

  /**
   * Whether the SQL has an ORDER BY. Without ORDER BY, the rows that a LIMIT returns depend on the
   * query plan.
   */
  private final boolean ordered;

  /** The scans, keyed by the index of their seek instruction. */
  final Map<Integer, Scan> scans = new LinkedHashMap<>();

  /**
   * SQLite's bytecode sometimes finds a row and later fetches the same row again by its key. This
   * maps each instruction that fetches a row again to the instructions that first found the row.
   * Instructions are identified by their position in the bytecode.
   */
  private final Map<Integer, Set<Integer>> refetches = new HashMap<>();

  ScanFinder(List<Instruction> code, ControlFlow control, DataFlow data, boolean ordered) {
    this.ordered = ordered;
    this.code = code;
    this.control = control;
    this.data = data;
  }

  /**
   * Returns the scans that describe the rows found by a seek (a bytecode instruction that searches
   * a table or index).
   *
   * @param seek the instruction's index
   */
  List<Scan> scansOf(int seek) {
    List<Scan> found = new ArrayList<>();
    collect(seek, new HashSet<>(), found);
    return found;
  }

  private void collect(int seek, Set<Integer> seen, List<Scan> found) {
    if (seen.add(seek)) {
      if (scans.containsKey(seek)) {
        found.add(scans.get(seek));
      }
      refetches.getOrDefault(seek, Set.of()).forEach(earlier -> collect(earlier, seen, found));
    }
  }

  /**
   * Returns the scans that may have found the row that the instruction {@code op} works on.
   *
   * @param cursor the number of the bytecode cursor that points to the row
   */
  List<Scan> scansAt(int cursor, Instruction op) {
    return data.seeks(cursor, op).stream()
        .flatMap(seek -> scansOf(seek.at()).stream())
        .distinct()
        .toList();
  }

  void add(Instruction seek, Tree tree) throws SQLException {
    Scan scan = new Scan(tree.table(), Table.EXISTS | tree.implied());
    scan.canBeLookedUp =
        tree.fields().stream().noneMatch(field -> field.column() == Table.EXPRESSION);
    scan.predicate = tree.predicate();
    scan.predicateColumns = tree.implied();
    if (LOOKUPS.contains(seek.opcode())) {
      if (!lookup(seek, tree, scan)) {
        return;
      }
    } else if (tree.isKeyedByRowid()) {
      rowidRange(seek, scan);
    } else if (!seek.is("Count")) {
      indexRange(seek, tree, scan);
    }
    scan.columns |= scan.constrained();
    // If the scan can return several rows, treat it as reading every indexed column of the table.
    // Any of those columns could determine the order of the rows, because SQLite may switch to
    // another index once the parameters are bound.
    boolean onlyTests =
        seek.is("Count") || (LOOKUPS.contains(seek.opcode()) && !seek.is("SeekRowid"));
    if (onlyTests || namesOneRow(scan, tree)) {
      scan.limit = null;
    } else {
      scan.columns |= tree.table().indexed;
    }
    scans.put(seek.at(), scan);
  }

  /**
   * Replaces a column reference in the scan's search key with a constant, if the column is known to
   * equal that constant. For example, when {@code DELETE FROM parent WHERE id = 7} cascades, {@code
   * parent.id} becomes 7.
   *
   * @param updated the columns that the statement sets, by table
   */
  void replaceFixedCells(Scan scan, Map<Table, Long> updated) {
    scan.conditions.replaceAll(condition ->
        condition instanceof Equal equal
            ? new Equal(
                equal.axis(),
                equal.terms().stream()
                    .flatMap(term -> fixed(term, updated).stream())
                    .distinct()
                    .toList(),
                equal.skipsNull())
            : condition);
  }

  private List<Term> fixed(Term term, Map<Table, Long> updated) {
    // Look through a type conversion only if it is numeric. A column that equals the constant 1 may
    // hold 1.0, and converting both to text would give different values.
    boolean numeric =
        term instanceof Term.Converted converted && converted.affinity() == SqliteValues.NUMERIC;
    if (!((numeric ? ((Term.Converted) term).term() : term) instanceof Term.Cell cell)) {
      return List.of(term);
    }
    List<Scan> sources = scansOf(cell.seek());
    if (sources.size() == 1
        && (updated.getOrDefault(sources.get(0).table, 0L) & Table.bit(cell.column())) == 0) {
      int axis = sources.get(0).table.axes.indexOf(new Table.Axis(cell.column(), "binary"));
      for (Scan.Condition condition : sources.get(0).conditions) {
        if (condition.axis() == axis
            && condition instanceof Equal equal
            && DataFlow.isConstant(equal.terms())) {
          return List.of(
              numeric
                  ? new Term.Converted(equal.terms().get(0), SqliteValues.NUMERIC)
                  : equal.terms().get(0));
        }
      }
    }
    return List.of(term);
  }

  private static boolean namesOneRow(Scan scan, Tree tree) {
    int keyFields = tree.isKeyedByRowid() ? 1 : tree.uniqueFields();
    return keyFields > 0
        && scan.conditions.size() >= keyFields
        && scan.conditions.stream()
            .allMatch(c -> c instanceof Equal equal && DataFlow.isConstant(equal.terms()));
  }

  /**
   * Handles a bytecode instruction that looks up a single key, by adding the key's fields to {@code
   * scan} as equality conditions. Returns false, and adds nothing, if the instruction merely
   * fetches a row again that an earlier instruction has found.
   */
  private boolean lookup(Instruction seek, Tree tree, Scan scan) throws SQLException {
    List<List<Term>> key = key(seek, tree);
    if (tree.holdsRows() && isRefetch(seek, tree, key)) {
      return false;
    }

    scan.checksUniqueness = (seek.is("NoConflict") || seek.is("NotExists")) && failsOnRow(seek);
    boolean inserts =
        seek.is("NoConflict")
            || control.all("Insert", seek.p1(), seek).stream().anyMatch(op -> op.p3() == seek.p3());
    for (int i = 0; i < key.size(); i++) {
      Field field = tree.isKeyedByRowid() ? ROWID : tree.fields().get(i);
      List<Term> terms = key.get(i);
      if (inserts && field.column() == Table.ROWID) {
        // A rowid that is generated or reserved cannot conflict with an existing row.
        terms =
            terms.stream()
                .filter(term ->
                    !(term instanceof Term.NewRowid || term.origin() instanceof Term.ReservedKey))
                .toList();
      }
      addEqual(scan, field, terms, seek.is("NoConflict"));
    }
    return true;
  }

  private List<List<Term>> key(Instruction seek, Tree tree) throws SQLException {
    if (tree.isKeyedByRowid()) {
      return List.of(data.values(seek.p3(), seek, SqliteValues.NUMERIC));
    }
    List<List<Term>> key = new ArrayList<>();
    // The search key usually occupies one register per field, and the instruction's operand P4
    // gives the number of fields. Without that number, the whole key is one record in a single
    // register.
    Instruction record = keyLength(seek) == 0 ? data.record(seek.p3(), seek) : null;
    int length = record == null ? keyLength(seek) : record.p2();
    for (int i = 0; i < length; i++) {
      key.add(record == null ? keyField(seek, i) : data.field(record, i));
    }
    return key.isEmpty() ? List.of(List.of(Term.Computed.UNKNOWN)) : key;
  }

  /**
   * Whether the instruction only fetches a row again that an earlier instruction found. That is the
   * case if the search key is the earlier row's rowid or primary key.
   */
  private boolean isRefetch(Instruction seek, Tree tree, List<List<Term>> key) throws SQLException {
    if (!tree.isKeyedByRowid() && (!seek.is("NotFound") || key.size() != tree.uniqueFields())) {
      return false;
    }
    Set<Integer> sources = null;
    for (int i = 0; i < key.size(); i++) {
      int column = tree.isKeyedByRowid() ? Table.ROWID : tree.fields().get(i).column();
      Set<Integer> seeks = new HashSet<>();
      for (Term term : key.get(i)) {
        if (term.origin() instanceof Term.Cell cell
            && cell.column() == column
            && tableOf(cell) == tree.table()) {
          seeks.add(cell.seek());
        } else if (!term.equals(Term.Literal.NULL)) {
          return false;
        }
      }
      if (sources != null && !sources.equals(seeks)) {
        return false;
      }
      sources = seeks;
    }
    refetches.put(seek.at(), sources);
    return true;
  }

  private Table tableOf(Term.Cell cell) throws SQLException {
    Instruction seek = code.get(cell.seek());
    return data.tree(seek.p1(), seek).table();
  }

  /** Whether finding a conflicting row does nothing but abort the statement. */
  private boolean failsOnRow(Instruction seek) {
    Instruction last = code.get(Math.max(seek.target() - 1, seek.at()));
    return last.is("Halt")
        && last.p1() != 0
        && last.p2() == ABORT
        && code.subList(seek.at() + 1, last.at()).stream()
            .allMatch(op -> Set.of("IdxRowid", "Column", "Eq", "Ne").contains(op.opcode()));
  }

  private void addKeyField(Scan scan, Tree tree, Instruction seek, int field) throws SQLException {
    addEqual(
        scan,
        tree.fields().get(field),
        keyField(seek, field),
        data.skipsIfNull(seek.p3() + field, seek));
  }

  private static void addEqual(Scan scan, Field field, List<Term> terms, boolean skipsNull) {
    if (field.axis() < 0) {
      scan.open = true;
    } else {
      scan.conditions.add(new Equal(field.axis(), terms, skipsNull));
    }
  }

  /** Returns the values that one field of the instruction's search key may have. */
  private List<Term> keyField(Instruction op, int field) throws SQLException {
    return data.values(op.p3() + field, op, SqliteValues.BLOB);
  }

  private static int keyLength(Instruction op) {
    return op.p4() == null || op.is("Rewind") || op.is("Last") ? 0 : Integer.parseInt(op.p4());
  }

  private static boolean ascends(Instruction seek) {
    return seek.is("Rewind") || seek.opcode().startsWith("SeekG");
  }

  /**
   * Adds to the scan the first and last rowid of a bytecode loop over a table. The last rowid comes
   * from the loop's first two instructions, which test for the end of the range.
   */
  private void rowidRange(Instruction seek, Scan scan) throws SQLException {
    List<Term> first =
        seek.opcode().startsWith("Seek")
            ? data.values(seek.p3(), seek, SqliteValues.NUMERIC)
            : List.of();
    List<Term> last = List.of();
    boolean lastExcluded = false;
    Instruction step = stepOf(seek);
    if (step != null) {
      Instruction rowid = code.get(step.target());
      Instruction test = code.get(step.target() + 1);
      if (rowid.is("Rowid")
          && rowid.p1() == seek.p1()
          && rowid.at() > seek.at()
          && (ascends(seek) ? Set.of("Ge", "Gt") : Set.of("Le", "Lt")).contains(test.opcode())
          && test.p3() == rowid.p2()
          && test.target() > step.at()) {
        last = data.values(test.p1(), test, SqliteValues.NUMERIC);
        lastExcluded = test.opcode().endsWith("e");
      }
    }
    addBetween(scan, 0, ascends(seek), first, seek.opcode().endsWith("T"), last, lastExcluded);
    if (step != null) {
      addLimit(scan, ROWID, seek, step.target() + (last.isEmpty() ? 0 : 2));
    }
  }

  /**
   * Returns the Next or Prev instruction that advances the loop started by the seek, or null if
   * there is none.
   */
  private Instruction stepOf(Instruction seek) {
    return control.all(ascends(seek) ? "Next" : "Prev", seek.p1(), seek).stream()
        .filter(op ->
            op.target() > seek.at() && data.seeks(seek.p1(), code.get(op.target())).contains(seek))
        .findFirst()
        .orElse(null);
  }

  /**
   * Records in {@code scan} how many rows its bytecode loop reads at most, if that is known. It is
   * known in two cases: every row that the loop visits counts towards a LIMIT, or the loop stops
   * after its first row, as for {@code min()}.
   *
   * @param body the index of the loop's first instruction after the end-of-range test
   */
  private void addLimit(Scan scan, Field order, Instruction seek, int body) throws SQLException {
    Instruction step = stepOf(seek);
    if (step == null || order.axis() < 0 || body >= step.at()) {
      return;
    }
    Instruction exit = code.get(step.at() - 1);
    Term offset = offsetOf(code.subList(body, exit.at()), seek, step);
    if (exit.target() <= step.at() || offset == null) {
      return;
    }
    boolean ascending = ascends(seek) != order.descending();
    if (exit.is("Goto")
        && (code.get(exit.at() - 1).calls("min") || code.get(exit.at() - 1).calls("max"))) {
      scan.limit = new Scan.Limit(order.axis(), ascending, new Term.Literal(1L), offset, step.at());
    } else if (exit.is("DecrJumpZero") && ordered) {
      List<Term> count = data.values(exit.p1(), seek, SqliteValues.BLOB);
      scan.limit =
          DataFlow.isConstant(count)
              ? new Scan.Limit(order.axis(), ascending, count.get(0), offset, step.at())
              : null;
    }
  }

  /** Returns the OFFSET of a loop, or null if its body may skip rows for another reason. */
  private Term offsetOf(List<Instruction> body, Instruction seek, Instruction step)
      throws SQLException {
    List<Instruction> skips = body.stream().filter(ScanFinder::maySkipRow).toList();
    if (skips.isEmpty()) {
      return new Term.Literal(0L);
    }
    Instruction skip = skips.get(0);
    if (skips.size() > 1 || !skip.is("IfPos") || skip.p3() != 1 || skip.target() != step.at()) {
      return null;
    }
    List<Term> offset = data.values(skip.p1(), seek, SqliteValues.BLOB);
    return DataFlow.isConstant(offset) ? offset.get(0) : null;
  }

  /** Any jump may skip a row, except the Yield by which a subquery hands the row to its caller. */
  private static boolean maySkipRow(Instruction op) {
    return op.is("Yield") ? op.p2() != 0 : op.has('j') || op.has('e');
  }

  /**
   * Determines which key range a bytecode loop reads from an index, and records the range in {@code
   * scan}. The {@code seek} instruction gives the start key, and the loop's exit test gives the end
   * key. SQLite builds both keys in the same registers. Leading fields that it does not overwrite
   * are thus the same in both keys, and stand for equality conditions.
   */
  private void indexRange(Instruction seek, Tree tree, Scan scan) throws SQLException {
    Instruction firstPass = firstOfTwoPasses(seek);
    if (firstPass != null) {
      // SQLite scans this index in two passes: one for NULLs and one for other values. The search
      // key's last field differs between the passes, so use only the fields before it.
      for (int field = 0; field < keyLength(firstPass) - 1; field++) {
        addKeyField(scan, tree, firstPass, field);
      }
      return;
    }
    Instruction end = endTest(seek);
    if (end != null && code.get(end.at() - 1).opcode().matches("If|IfNot")) {
      // Assume that the whole index is scanned, because the bytecode may skip the end-of-range test
      // for some rows.
      return;
    }
    int startLength = keyLength(seek);
    int endLength = end == null ? 0 : keyLength(end);
    int field = 0;
    for (;
        field < Math.min(startLength, endLength) && isSameInBothKeys(field, seek, end);
        field++) {
      addKeyField(scan, tree, seek, field);
    }
    if (field < tree.fields().size() && Math.max(startLength, endLength) <= field + 1) {
      addLimit(scan, tree.fields().get(field), seek, (end == null ? seek : end).at() + 1);
    }
    if (field == Math.max(startLength, endLength)) {
      return;
    }
    Field bounded = tree.fields().get(field);
    if (bounded.axis() < 0) {
      scan.open = true;
      return;
    }
    addBetween(
        scan,
        bounded.axis(),
        ascends(seek) != bounded.descending(),
        field < startLength ? keyField(seek, field) : List.of(),
        startLength == field + 1 && seek.opcode().endsWith("T"),
        field < endLength ? keyField(end, field) : List.of(),
        endLength == field + 1 && end.opcode().endsWith("E"));
  }

  /**
   * Returns the instruction that starts the first pass of a two-pass index scan, or null if {@code
   * seek} is not part of such a scan. SQLite needs two passes when NULLS FIRST or NULLS LAST
   * differs from the index order. Its bytecode is then: first seek, jump, second seek, test of
   * which pass is running.
   */
  private Instruction firstOfTwoPasses(Instruction seek) {
    for (int at : new int[] {seek.at(), seek.at() - 2}) {
      if (at >= 0
          && at + 3 < code.size()
          && isSeekWithSameKey(code.get(at), seek)
          && code.get(at + 1).is("Goto")
          && code.get(at + 1).target() == at + 3
          && isSeekWithSameKey(code.get(at + 2), seek)
          && code.get(at + 3).is("IfNot")) {
        return code.get(at);
      }
    }
    return null;
  }

  private static boolean isSeekWithSameKey(Instruction op, Instruction seek) {
    return op.opcode().matches("Seek[GL][TE]") && op.p1() == seek.p1() && op.p3() == seek.p3();
  }

  /**
   * Returns the instruction that tests for the end of the seek's range before a row is used, or
   * null if there is none.
   */
  private Instruction endTest(Instruction seek) {
    for (Instruction op : code.subList(seek.at() + 1, code.size())) {
      if (op.start() != seek.start()) {
        break;
      } else if (op.p1() == seek.p1() && END_TESTS.contains(op.opcode())) {
        return op;
      } else if (op.p1() == seek.p1()
          && (op.has('m') || op.opcode().matches("Column|IdxRowid|DeferredSeek|Next|Prev"))) {
        break;
      }
    }
    return null;
  }

  private boolean isSameInBothKeys(int field, Instruction seek, Instruction end) {
    return seek.p3() == end.p3()
        && code.subList(seek.at(), end.at()).stream().noneMatch(op -> op.writes(seek.p3() + field));
  }

  private static void addBetween(
      Scan scan,
      int axis,
      boolean ascending,
      List<Term> first,
      boolean firstExcluded,
      List<Term> last,
      boolean lastExcluded) {
    if (!first.isEmpty() || !last.isEmpty()) {
      scan.conditions.add(
          ascending
              ? new Between(axis, first, firstExcluded, last, lastExcluded)
              : new Between(axis, last, lastExcluded, first, firstExcluded));
    }
  }
}
