package dev.lockstep.sql.facts.rows;

import dev.lockstep.sql.facts.bytecode.Instruction;
import dev.lockstep.sql.facts.rows.ControlFlow.NotUnderstoodException;
import dev.lockstep.sql.facts.rows.RowWrite.Kind;
import dev.lockstep.sql.facts.rows.Scan.Equal;
import dev.lockstep.sql.facts.rows.Schema.Field;
import dev.lockstep.sql.facts.rows.Schema.Tree;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds what a compiled statement reads and writes: its {@link Scan}s with their columns, and its
 * {@link RowWrite}s.
 */
final class RangeFinder {
  /**
   * SQLite's OPFLAG_NCHANGE flag in operand P2 of the Delete opcode. A Delete without this flag
   * does not call the update hook.
   */
  private static final int COUNTS = 0x01;

  /**
   * SQLite's OPFLAG_ISUPDATE flag in operand P5 of the Insert opcode: the Insert is part of an
   * UPDATE.
   */
  private static final int UPDATES = 0x04;

  private static final Set<String> ROWID_SOURCES =
      Set.of("Rowid", "IdxRowid", "Column", "NewRowid");

  private final List<Instruction> code;
  private final Schema schema;
  private final ControlFlow control;
  private final DataFlow data;
  private final ScanFinder scans;
  private final List<RowWrite> writes = new ArrayList<>();

  /**
   * The bytecode instructions that load a column only so that an UPDATE can write it back
   * unchanged. They do not count as reading the column.
   */
  private final Set<Instruction> copies = new HashSet<>();

  /** For each table, the columns that any of the statement's updates sets. */
  private final Map<Table, Long> updated = new HashMap<>();

  /**
   * The Delete instruction of the UPDATE being analysed, or null. SQLite executes some updates as a
   * delete followed by an insert.
   */
  private Instruction removal;

  RangeFinder(
      List<Instruction> code, Schema schema, boolean ordered, List<PatternParameter> sampled) {
    this.code = code;
    this.schema = schema;
    control = new ControlFlow(code);
    data = new DataFlow(code, control, schema, sampled);
    scans = new ScanFinder(code, control, data, ordered);
  }

  List<PatternParameter> patterns() throws SQLException {
    return PatternParameter.allIn(code, data);
  }

  StatementRanges find() throws SQLException {
    findScans();
    for (Instruction op : code) {
      switch (op.opcode()) {
        case "Insert", "IdxInsert" -> store(op, treeOf(op));
        case "Delete" -> delete(op, treeOf(op));
        case "NotExists" -> overwrite(op, treeOf(op));
        case "Clear" -> clear(op);
        default -> {}
      }
    }
    findColumns();
    scans.scans.values().forEach(scan -> scans.replaceFixedCells(scan, updated));
    for (RowWrite write : writes) {
      scans.replaceFixedCells(write.rows(), updated);
      long set = updated.getOrDefault(write.table(), 0L);
      write.rows().canBeLookedUp &= (write.rows().constrained() & set) == 0;
      if (write.kind() != Kind.INSERT) {
        write.rows().conditions.removeIf(c -> write.table().isAmong(c.axis(), set));
      }
    }
    return new StatementRanges(
        List.copyOf(scans.scans.values()), writes, sources(), updated, visibleRowids());
  }

  /** Returns the tables whose rowids the statement may return, store or test. */
  private Set<String> visibleRowids() throws SQLException {
    Set<String> tables = new HashSet<>();
    for (Scan scan : scans.scans.values()) {
      if (!scan.checksUniqueness
          && scan.conditions.stream().anyMatch(each -> scan.table.isRowid(each.axis()))) {
        tables.add(scan.table.name);
      }
    }
    for (Instruction op : code) {
      Tree tree = ROWID_SOURCES.contains(op.opcode()) ? treeOf(op) : null;
      if (tree != null && showsRowid(op, tree)) {
        tables.add(tree.table().name);
      }
    }
    return tables;
  }

  private boolean showsRowid(Instruction op, Tree tree) {
    return switch (op.opcode()) {
      case "Column" ->
          Set.of(Table.ROWID, Table.EXPRESSION).contains(tree.fields().get(op.p2()).column());
      case "NewRowid" -> passesOn(op, tree.table());
      default -> true;
    };
  }

  /** Whether a new rowid may reach a generated column, a RETURNING clause or a trigger. */
  private boolean passesOn(Instruction newRowid, Table table) {
    // A trigger's arguments are the old rowid, the old columns, and then the new rowid.
    int argument = 1 + table.columns.size();
    return table.hasGeneratedColumns
        || isInProgramOf(newRowid, "ResultRow")
        || (isInProgramOf(newRowid, "Program")
            && code.stream().anyMatch(op -> op.is("Param") && op.p1() == argument));
  }

  private boolean isInProgramOf(Instruction other, String opcode) {
    return code.stream().anyMatch(op -> op.start() == other.start() && op.is(opcode));
  }

  /**
   * Returns the table or index that the bytecode instruction works on. Returns null for a temporary
   * table, a virtual table and {@code sqlite_sequence}.
   */
  private Tree treeOf(Instruction op) throws SQLException {
    Tree tree = data.tree(op.p1(), op);
    return tree == null || tree.table().name.equals(StatementRanges.COUNTERS) ? null : tree;
  }

  private void findScans() throws SQLException {
    int skipUntil = 0;
    for (Instruction op : code) {
      if (op.is("FkIfZero") && op.p1() == 0) {
        // Ignore the instructions that FkIfZero can jump over. They run only if this statement has
        // itself violated a foreign key, and merely check whether the violation is now resolved.
        // Their scans therefore do not count as reads.
        skipUntil = op.target();
      } else if (op.at() >= skipUntil && (op.has('m') || op.is("Count")) && treeOf(op) != null) {
        scans.add(op, treeOf(op));
      }
    }
  }

  private void findColumns() throws SQLException {
    for (Instruction op : code) {
      if (op.is("Column") && !copies.contains(op)) {
        Tree tree = treeOf(op);
        if (tree != null) {
          read(op.p1(), op, Table.bit(tree.fields().get(op.p2()).column()));
        }
      } else if (op.is("RowData") || op.is("RowCell")) {
        read(op.is("RowData") ? op.p1() : op.p2(), op, Table.ALL);
      }
    }
  }

  private void read(int cursor, Instruction op, long columns) {
    scans.scansAt(cursor, op).forEach(scan -> scan.columns |= columns);
  }

  private void clear(Instruction op) throws SQLException {
    Tree tree = schema.tree(op.p1());
    if (tree.holdsRows()) {
      scans.scans.put(op.at(), new Scan(tree.table(), Table.ALL));
      writes.add(new RowWrite(Kind.DELETE, new Scan(tree.table(), Table.ALL), false, List.of()));
    }
  }

  private void delete(Instruction op, Tree tree) {
    if (tree == null || !tree.holdsRows()) {
      return;
    }
    if (op.p4() == null) {
      removal = op;
    } else {
      change(Kind.DELETE, scans.scansAt(op.p1(), op), op, Table.ALL, (op.p2() & COUNTS) != 0);
    }
  }

  /**
   * Detects that a REPLACE may overwrite an existing row with the same rowid, and records that as a
   * delete. The bytecode has no Delete instruction for such a row, so the case is recognized by the
   * instructions that remove the old row's index entries.
   */
  private void overwrite(Instruction seek, Tree tree) {
    if (tree != null && seek.target() > seek.at()) {
      List<Instruction> ifFound = code.subList(seek.at(), seek.target());
      if (ifFound.stream().anyMatch(op -> op.is("IdxDelete"))
          && ifFound.stream()
              .noneMatch(op -> (op.is("Insert") || op.is("Delete")) && op.p1() == seek.p1())) {
        change(Kind.DELETE, scans.scansOf(seek.at()), seek, Table.ALL, false);
      }
    }
  }

  /**
   * Records that the statement updates or deletes rows.
   *
   * @param found the table or index scans that select those rows
   * @param columns a bit mask of the columns that change
   */
  private void change(Kind kind, List<Scan> found, Instruction op, long columns, boolean hooked) {
    if (found.isEmpty()) {
      throw new NotUnderstoodException(op);
    }
    for (Scan scan : found) {
      Table table = scan.table;
      // A write also counts as reading the row's indexed columns, because they identify the row. If
      // it changes an indexed column, it counts as reading all columns: another transaction could
      // find the row by the new value, and would then depend on every earlier change to the row.
      scan.columns |=
          (columns & table.indexed & ~Table.EXISTS) == 0 ? columns | table.indexed : Table.ALL;
      scan.columns |= (columns & table.checked) == 0 ? 0 : table.checked;
      Scan rows = new Scan(table, columns);
      rows.conditions.addAll(scan.conditions);
      rows.canBeLookedUp = !scan.open && scan.predicate == null;

      writes.add(new RowWrite(kind, rows, hooked && table.rowidName != null, List.of()));
    }
  }

  private void store(Instruction op, Tree tree) throws SQLException {
    if (tree == null || !tree.holdsRows()) {
      return;
    }
    Table table = tree.table();
    Instruction record = data.record(op.p2(), op);
    Instruction removed =
        removal != null && removal.start() == op.start() && removal.p1() == op.p1()
            ? removal
            : null;
    removal = removed == null ? removal : null;
    if (record != null && keepsKey(op, tree, record)) {
      long set = setColumns(op, tree, record);
      updated.merge(table, set, (a, b) -> a | b);
      change(Kind.UPDATE, scans.scansAt(op.p1(), op), op, set, true);
      return;
    }
    if (removed != null) {
      change(Kind.DELETE, scans.scansAt(op.p1(), removed), op, Table.ALL, false);
    } else if (table.hasRowid && (op.p5() & UPDATES) != 0) {
      throw new NotUnderstoodException(op);
    }
    // The last argument says whether SQLite's update hook fully reports this write. It does not if
    // an UPDATE changes the rowid, because the hook then reports only the new rowid.
    insert(op, tree, record, removed == null && record != null && table.rowidName != null);
  }

  private void insert(Instruction op, Tree tree, Instruction record, boolean hooked)
      throws SQLException {
    Table table = tree.table();
    Scan row = new Scan(table, Table.ALL);
    List<Term.NewRowid> newRowids = new ArrayList<>();
    List<Integer> stored = tree.fields().stream().map(Field::column).toList();
    for (int axis = 0; axis < table.axes.size(); axis++) {
      int field = stored.indexOf(table.axes.get(axis).column());
      if (table.isRowid(axis)) {
        List<Term> rowids = data.values(op.p3(), op, SqliteValues.NUMERIC);
        row.conditions.add(new Equal(axis, rowids, false));
        rowids.stream()
            .filter(Term.NewRowid.class::isInstance)
            .forEach(term -> newRowids.add((Term.NewRowid) term));
      } else if (field >= 0) {
        row.conditions.add(new Equal(axis, data.field(record, field), false));
      }
    }
    writes.add(new RowWrite(Kind.INSERT, row, hooked, newRowids));
  }

  /**
   * Whether the bytecode instruction {@code store} updates an existing row without changing the key
   * under which the row is stored.
   */
  private boolean keepsKey(Instruction store, Tree tree, Instruction record) throws SQLException {
    if (tree.isKeyedByRowid()) {
      // If an UPDATE assigns a new rowid, SQLite checks that value with a MustBeInt instruction.
      // Without that instruction, the rowid stays the same.
      return (store.p5() & UPDATES) != 0 && control.all("MustBeInt", store.p3(), store).isEmpty();
    }
    for (int field = 0; field < tree.uniqueFields(); field++) {
      if (!isKept(store, field, record.p1() + field, record, new HashSet<>())) {
        return false;
      }
    }
    return true;
  }

  private long setColumns(Instruction store, Tree tree, Instruction record) throws SQLException {
    List<Instruction> readers =
        code.stream().filter(op -> op.start() == record.start() && op.mayRead()).toList();
    long set = 0;
    for (int field = 0; field < record.p2(); field++) {
      int register = record.p1() + field;
      Set<Instruction> path = new HashSet<>();
      if (!isKept(store, field, register, record, path)) {
        set |= Table.bit(tree.fields().get(field).column());
        continue;
      }
      for (Instruction load : path) {
        if (load.is("Column")
            && readers.stream().noneMatch(op -> op.reads(load.p3()) && !path.contains(op))) {
          copies.add(load);
        }
      }
    }
    // Applications often lock a row with an update that changes nothing, such as SET a = a. Treat
    // such an update as setting all columns.
    return set == 0 ? Table.ALL & ~Table.EXISTS : set | tree.table().virtual;
  }

  /**
   * Whether an UPDATE writes a field back unchanged. Traces the bytecode backwards to see whether
   * {@code register} was loaded from that same field, and adds the instructions that it passes to
   * {@code path}.
   */
  private boolean isKept(
      Instruction store, int field, int register, Instruction use, Set<Instruction> path)
      throws SQLException {
    List<Instruction> definitions = data.definitions(register, use);
    for (Instruction op : definitions) {
      boolean kept =
          !path.add(op)
              || switch (op.opcode()) {
                case "Column" -> loadsField(op, store, field);
                case "Affinity", "TypeCheck", "MakeRecord" ->
                    isKept(store, field, register, op, path);
                case "SCopy" -> isKept(store, field, op.p1(), op, path);
                default -> false;
              };
      if (!kept) {
        return false;
      }
    }
    return !definitions.isEmpty();
  }

  /**
   * Whether a Column loads a field of the stored row, from the table or the index that found it.
   */
  private boolean loadsField(Instruction load, Instruction store, int field) throws SQLException {
    Tree source = treeOf(load);
    if (source == null
        || source.fields().get(load.p2()).column() != treeOf(store).fields().get(field).column()) {
      return false;
    }
    if (load.p1() == store.p1()) {
      return true;
    }
    Set<Scan> found = Set.copyOf(scans.scansAt(store.p1(), store));
    return !found.isEmpty() && found.equals(Set.copyOf(scans.scansAt(load.p1(), load)));
  }

  /**
   * Finds the searches in the statement whose rows can be queried before the statement runs.
   *
   * @return a map from the position of each such search instruction in the bytecode to the scans
   *     that describe its rows
   */
  private Map<Integer, List<Scan>> sources() throws SQLException {
    for (Scan scan : scans.scans.values()) {
      restrictLookups(scan);
    }
    Map<Integer, List<Scan>> sources = new HashMap<>();
    for (Instruction op : code) {
      List<Scan> found = op.has('m') ? scans.scansOf(op.at()) : List.of();
      if (!found.isEmpty() && found.stream().allMatch(scan -> scan.canBeLookedUp)) {
        sources.put(op.at(), found);
      }
    }
    return sources;
  }

  /** Forbids the lookups for a scan that the statement's own writes would make wrong. */
  private void restrictLookups(Scan scan) throws SQLException {
    List<Kind> kinds =
        writes.stream().filter(write -> write.table() == scan.table).map(RowWrite::kind).toList();
    if (scan.limit != null
        && scan.canBeLookedUp
        && !scan.open
        && scan.hasConstantKey()
        && (kinds.isEmpty() || precedesAllWrites(code.get(scan.limit.loopEnd())))) {
      scan.precedesOwnWrites = !kinds.isEmpty();
      return;
    }
    scan.limit = null;
    scan.canBeLookedUp &=
        !kinds.contains(Kind.INSERT)
            && (scan.constrained() & updated.getOrDefault(scan.table, 0L)) == 0;
  }

  /** Whether no row has been changed and no trigger has run whenever the instruction runs. */
  private boolean precedesAllWrites(Instruction target) throws SQLException {
    Set<Instruction> writing = new HashSet<>();
    for (Instruction op : code) {
      boolean changesRows =
          switch (op.opcode()) {
            case "Insert", "IdxInsert", "Delete", "IdxDelete" -> treeOf(op) != null;
            case "Clear", "Program" -> true;
            default -> false;
          };
      if (changesRows) {
        writing.add(op);
      }
    }
    return target.start() == 0 && control.reaching(target, writing::contains).isEmpty();
  }
}
