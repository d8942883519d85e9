package dev.lockstep.sql.facts.bytecode;

import dev.lockstep.sql.runtime.error.SqlFailure;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.runtime.function.DateCalls;
import dev.lockstep.sql.runtime.function.DateFunction;
import dev.lockstep.sql.runtime.function.ZoneFunctions;
import dev.lockstep.sql.runtime.routine.RoutineProgram;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * A summary of a statement's SQLite bytecode (its "program"). The bytecode is read with EXPLAIN,
 * and includes triggers and foreign key actions.
 *
 * <p>Source: sqlite.org/opcode.html. The opcodes are not a stable interface, so run the tests of
 * this class's rules when upgrading SQLite.
 */
public final class Program {
  /** The prefix that makes SQLite list a statement's bytecode instead of running the statement. */
  public static final String EXPLAIN = "EXPLAIN ";

  private static final int MAIN = 0;
  private static final int TEMP = 1;

  /**
   * SQLite's database number for the {@code lockstep} schema, if attached; see {@code
   * SystemSchema}.
   */
  private static final int ATTACHED = 2;

  private static final int SCHEMA_ROOT = 1;

  /** The 0-based index of the {@code rootpage} column in {@code sqlite_schema}. */
  private static final int ROOT_PAGE_COLUMN = 3;

  /**
   * SQLite's FTS5_BI_ORDER_RANK flag, which a full-text table sets in its query plan number when a
   * search is ordered by rank.
   */
  private static final int ORDERED_BY_RANK = 0x20;

  /** SQLite's OE_Rollback code: a constraint violation rolls back the whole transaction. */
  private static final int ROLLBACK = 1;

  /**
   * SQLite's OPFLAG_P2ISREG flag: the root page number is in a register, because the statement
   * itself creates the table.
   */
  private static final int ROOT_IN_REGISTER = 0x10;

  /** SQLite's OPFLAG_NOCHNG flag: an UPDATE only hands this column back to its virtual table. */
  private static final int UNCHANGED = 0x01;

  /** FTS5's functions whose first argument only identifies the search. */
  private static final Set<String> AUXILIARY_FUNCTIONS =
      Set.of("bm25", "highlight", "snippet", "fts5_get_locale");

  /** Precedes the trigger's name in the first instruction of its program. */
  private static final String TRIGGER_COMMENT = "-- TRIGGER ";

  private static final int LISTING_BYTES_MAX = 64 << 10;

  /** About how much memory an instruction takes, without the text of its operand P4. */
  private static final int INSTRUCTION_BYTES = 100;

  private final List<Instruction> listing = new ArrayList<>();
  private long listingBytes;

  private final Set<Integer> roots = new HashSet<>();
  private final Set<Integer> readRoots = new HashSet<>();
  private final Set<Integer> rootsOutsideTriggers = new HashSet<>();
  private final Map<Integer, Integer> rootsByCursor = new HashMap<>();
  private final Map<Integer, Set<Integer>> columnsByRoot = new HashMap<>();
  private final Set<Integer> writtenRoots = new HashSet<>();
  private final Set<String> triggers = new HashSet<>();
  private final Set<String> functions = new HashSet<>();
  private final Map<Integer, String> virtualCursors = new HashMap<>();
  private final Set<String> virtualTables = new HashSet<>();
  private final List<VirtualColumn> virtualColumns = new ArrayList<>();
  private final Map<Integer, VirtualColumn> columnsByRegister = new HashMap<>();
  private final Set<String> environmentTexts = new HashSet<>();
  private final List<String> definitions = new ArrayList<>();

  /** The {@link #programs} that call {@code fts5_locale()}, by number. */
  private final Set<Integer> localeCallers = new HashSet<>();

  /** By the address of a virtual table, the {@link #programs} that search or write it. */
  private final Map<String, Set<Integer>> virtualUsers = new HashMap<>();

  private final Set<String> orderedByRank = new HashSet<>();
  private final Map<Integer, Integer> integers = new HashMap<>();
  private final Set<Integer> attachedRoots = new HashSet<>();
  private final Set<String> writtenVirtualTables = new HashSet<>();
  final ReplacingUpdates replacing = new ReplacingUpdates();
  private final ValueFlow values = new ValueFlow();
  private final CostEstimator estimator = new CostEstimator();
  private boolean writes;
  private boolean writesAttached;
  private boolean usesTemp;
  private boolean readsTempSchema;
  private boolean rollsBack;
  private boolean writesVirtualTable;

  private boolean sorts;

  /**
   * The number of bytecode programs read so far from the EXPLAIN output. The first is the statement
   * itself; its triggers follow.
   */
  private int programs;

  /**
   * A virtual table column that the statement reads.
   *
   * @param table the table's memory address, as shown by EXPLAIN
   * @param column the 0-based column index
   */
  public record VirtualColumn(String table, int column) {}

  public static Program explain(Connection connection, String sql) throws SQLException {
    Program program = new Program();
    Instruction.explain(connection, sql, Map.of(), program::add);
    return program;
  }

  /**
   * Returns the bytecode for further analyses. Returns null if it was too large to keep, or if it
   * has the addresses of virtual tables, which do not last.
   */
  public List<Instruction> listing() {
    return listingBytes > LISTING_BYTES_MAX || !virtualTables.isEmpty() || writesVirtualTable
        ? null
        : Collections.unmodifiableList(listing);
  }

  /**
   * Whether any of the queries uses SQLite's merge sort. An ORDER BY with a LIMIT does not use it.
   */
  public static boolean anySorts(Connection connection, List<String> texts) throws SQLException {
    for (String text :
        texts.stream().flatMap(sql -> RoutineProgram.textsIn(sql).stream()).toList()) {
      try {
        if (explain(connection, text).sorts) {
          return true;
        }
      } catch (SQLException e) {
        // Ignore compile errors: the query either is itself an EXPLAIN, or is invalid and will
        // report its error when it runs.
        if (SqlErrors.classify(e).kind() != SqlFailure.Kind.STATEMENT) {
          throw e;
        }
      }
    }
    return false;
  }

  /** Returns the names of SQLite's triggers that the statement may fire. */
  public Set<String> triggers() {
    return Collections.unmodifiableSet(triggers);
  }

  private void add(Instruction op) {
    int p1 = op.p1();
    int p2 = op.p2();
    String opcode = op.opcode();
    keep(op);
    replacing.add(opcode, op);
    values.add(op);
    estimator.add(op);
    switch (opcode) {
      case "Init" -> {
        programs++;
        if (op.p4() != null && op.p4().startsWith(TRIGGER_COMMENT)) {
          triggers.add(op.p4().substring(TRIGGER_COMMENT.length()));
        }
      }
      case "Transaction" -> {
        writes |= p1 == MAIN && p2 != 0;
        writesAttached |= p1 == ATTACHED && p2 != 0;
        usesTemp |= p1 != MAIN && p1 != ATTACHED && p2 != 0;
      }
      case "OpenRead", "ReopenIdx" -> open(p1, p2, op, false);
      case "OpenWrite" -> open(p1, p2, op, true);
      case "Clear" -> touch(p1, p2, true);
      case "Column" -> {
        if (rootsByCursor.containsKey(p1)) {
          columnsByRoot.computeIfAbsent(rootsByCursor.get(p1), root -> new HashSet<>()).add(p2);
        }
      }
      case "Integer" -> integers.put(p2, p1);
      case "VOpen" -> {
        virtualCursors.put(p1, op.p4());
        virtualTables.add(op.p4());
      }
      case "VColumn" -> {
        if ((op.p5() & UNCHANGED) == 0) {
          VirtualColumn column = new VirtualColumn(virtualCursors.get(p1), p2);
          virtualColumns.add(column);
          columnsByRegister.put(op.p3(), column);
        }
      }
      case "VFilter" -> {
        use(virtualCursors.get(p1));
        if ((integers.getOrDefault(op.p3(), 0) & ORDERED_BY_RANK) != 0) {
          orderedByRank.add(virtualCursors.get(p1));
        }
      }
      case "Function", "PureFunc", "AggStep", "AggStep1" -> addFunction(op.p4(), p2);
      case "SorterOpen" -> sorts = true;
      case "String8" -> addText(Objects.requireNonNullElse(op.p4(), ""));
      case "Halt", "HaltIfNull" -> rollsBack |= p1 != 0 && p2 == ROLLBACK;
      case "VUpdate" -> {
        use(op.p4());
        writesVirtualTable = true;
        writtenVirtualTables.add(op.p4());
        rollsBack |= op.p5() == ROLLBACK;
      }
      default -> {}
    }
  }

  /**
   * Handles a bytecode instruction that opens a cursor, by recording that the statement accesses
   * the table or index at page {@code root}. Also forgets which table the cursor number stood for
   * before, because a trigger's bytecode may reuse the number.
   */
  private void open(int cursor, int root, Instruction op, boolean write) {
    int database = op.p3();
    rootsByCursor.remove(cursor);
    if ((op.p5() & ROOT_IN_REGISTER) != 0) {
      return;
    }
    if (database == MAIN) {
      rootsByCursor.put(cursor, root);
    }
    touch(root, database, write);
  }

  private void keep(Instruction op) {
    listingBytes += INSTRUCTION_BYTES + (op.p4() == null ? 0 : op.p4().length());
    if (listingBytes <= LISTING_BYTES_MAX) {
      listing.add(op);
    }
  }

  private void touch(int root, int database, boolean write) {
    if (database == MAIN) {
      roots.add(root);
      if (programs == 1) {
        rootsOutsideTriggers.add(root);
      }
      (write ? writtenRoots : readRoots).add(root);
    } else if (database == ATTACHED) {
      attachedRoots.add(root);
      writesAttached |= write;
    } else if (database != TEMP || root != SCHEMA_ROOT || write) {
      usesTemp = true;
    } else {
      readsTempSchema = true;
    }
  }

  private void use(String virtualTable) {
    virtualUsers.computeIfAbsent(virtualTable, table -> new HashSet<>()).add(programs);
  }

  private void addText(String literal) {
    if (DateCalls.isEnvironment(literal)) {
      environmentTexts.add(literal);
    } else if (literal.startsWith("CREATE TABLE ")) {
      definitions.add(literal);
    }
  }

  /** Records a called function, which EXPLAIN describes as {@code name(n)}. */
  private void addFunction(String description, int firstArgument) {
    if (description != null) {
      int parenthesis = description.indexOf('(');
      String name = parenthesis < 0 ? description : description.substring(0, parenthesis);
      functions.add(SqlNames.lower(name));
      if (name.equals("fts5_locale")) {
        localeCallers.add(programs);
      }
      if (AUXILIARY_FUNCTIONS.contains(SqlNames.lower(name))) {
        virtualColumns.remove(columnsByRegister.remove(firstArgument));
      }
    }
  }

  public boolean writes() {
    return writes;
  }

  /**
   * Returns the root pages of the main database's tables and indexes that the statement reads or
   * writes.
   */
  public Set<Integer> roots() {
    return roots;
  }

  /** Returns the root pages of the tables and indexes that the statement opens for reading. */
  public Set<Integer> readRoots() {
    return readRoots;
  }

  /** Returns the 0-based indexes of the columns that the statement reads under a root page. */
  public Set<Integer> readColumns(int root) {
    return columnsByRoot.getOrDefault(root, Set.of());
  }

  /** Returns the root pages of the tables and indexes that the statement writes. */
  public Set<Integer> writtenRoots() {
    return writtenRoots;
  }

  /**
   * Returns the root pages of the tables that the statement opens in the {@code lockstep} schema.
   */
  public Set<Integer> attachedRoots() {
    return attachedRoots;
  }

  public boolean writesAttached() {
    return writesAttached;
  }

  /** Returns the memory addresses of the virtual tables that the statement writes. */
  public Set<String> writtenVirtualTables() {
    return writtenVirtualTables;
  }

  public boolean usesTemp() {
    return usesTemp;
  }

  /** Whether the statement reads the list of TEMP objects. */
  public boolean readsTempSchema() {
    return readsTempSchema;
  }

  /** Returns a table whose indexes an UPDATE OR REPLACE can corrupt, or null if there is none. */
  public String endangeredTable(Connection connection) throws SQLException {
    return replacing.endangeredTable(connection);
  }

  public boolean rollsBack() {
    return rollsBack;
  }

  /** Whether the statement reads {@code sqlite_schema.rootpage}. */
  public boolean readsRootPages() {
    return readColumns(SCHEMA_ROOT).contains(ROOT_PAGE_COLUMN);
  }

  public boolean writesVirtualTable() {
    return writesVirtualTable;
  }

  /** Returns the memory addresses of the virtual tables that the statement reads. */
  public Set<String> virtualTables() {
    return virtualTables;
  }

  /** Returns the columns of virtual tables whose values the statement uses. */
  public List<VirtualColumn> virtualColumns() {
    return virtualColumns;
  }

  /** Returns the literals that {@link DateCalls#isEnvironment} accepts. */
  public Set<String> environmentTexts() {
    return environmentTexts;
  }

  /** Returns the literals that define a table. A CREATE TABLE stores one of them. */
  public List<String> definitions() {
    return definitions;
  }

  /**
   * Returns the memory addresses of the virtual tables that are searched in rank order. The result
   * is meaningful only for FTS5 tables.
   */
  Set<String> orderedByRank() {
    return orderedByRank;
  }

  /** Returns the statement's estimated cost; see {@link CostEstimator#cost}. */
  StatementCost cost(Set<Integer> smallRoots) {
    return estimator.cost(smallRoots, pairwiseCalls());
  }

  /** Returns {@link StatementCost#largeValues}, without the rows under these root pages. */
  public int largeValuesWithout(Set<Integer> narrowRoots) {
    return estimator.cost(narrowRoots, null).largeValues();
  }

  /**
   * Returns the statement's calls to SQL functions, such as {@code instr()}, that become very slow
   * when two of their arguments are both long. Returns null if there are no such calls.
   */
  PairwiseCalls pairwiseCalls() {
    return values.pairwiseCalls();
  }

  /**
   * Whether the statement or a trigger calls {@code fts5_locale()}, but uses none of the tables.
   */
  boolean callsLocaleWithout(List<String> tables) {
    Set<Integer> callers = new HashSet<>(localeCallers);
    tables.forEach(table -> callers.removeAll(virtualUsers.getOrDefault(table, Set.of())));
    return !callers.isEmpty();
  }

  /** Returns the lower-case names of the called functions. */
  public Set<String> functions() {
    return functions;
  }

  public boolean calls(String function) {
    return functions.contains(function);
  }

  /**
   * Returns whether the statement calls SQLite's date functions and, if so, whether it contains a
   * time zone modifier such as 'localtime'. This tells whether its result may depend on the
   * client's time zone.
   */
  public DateUse dates() {
    boolean convertsZone = !Collections.disjoint(functions, ZoneFunctions.NAMES);
    for (DateFunction function : DateFunction.values()) {
      if (calls(function.sqlName())) {
        return environmentTexts.stream().anyMatch(DateCalls::isPlace)
            ? DateUse.NAMED
            : convertsZone ? DateUse.SESSION : DateUse.POSSIBLE;
      }
    }
    return convertsZone ? DateUse.SESSION : DateUse.NONE;
  }

  public boolean touches(Set<Integer> rootPages) {
    return !Collections.disjoint(roots, rootPages);
  }

  public boolean touchesOutsideTriggers(Set<Integer> rootPages) {
    return !Collections.disjoint(rootsOutsideTriggers, rootPages);
  }

  public boolean writes(Set<Integer> rootPages) {
    return !Collections.disjoint(writtenRoots, rootPages);
  }
}
