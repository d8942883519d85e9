package dev.lockstep.sql.facts.bytecode;

import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.StatementShape;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Identifies the virtual tables that a compiled statement reads. EXPLAIN shows only their memory
 * addresses, so this class compiles a query on each known table and compares the addresses. An
 * instance is valid for one connection, until the schema changes.
 */
public final class VirtualTables {
  /** PRAGMAs, also in table-valued form, whose results depend only on the replicated data. */
  public static final Set<String> PRAGMAS_OF_THE_CONTENT =
      Set.of(
          "application_id",
          "foreign_key_check",
          "foreign_key_list",
          "index_info",
          "index_list",
          "index_xinfo",
          "table_info",
          "table_list",
          "table_xinfo",
          "user_version");

  /**
   * The schema prefix for querying SQLite's built-in virtual tables, as in {@code
   * temp.pragma_table_list}. Without it, a user table of the same name would be read instead. The
   * temp schema never has user tables.
   */
  public static final String BUILT_IN = "temp.";

  /**
   * The name of SQLite's virtual table that describes the file's pages. It is also a module name,
   * as in {@code CREATE VIRTUAL TABLE t USING dbstat}.
   */
  private static final String PAGES = "dbstat";

  /**
   * The FROM, WHERE and ORDER BY clauses of a query that lists the database's virtual tables in a
   * stable order.
   */
  private static final String VIRTUAL_TABLES =
      " FROM sqlite_schema WHERE type = 'table' AND rootpage = 0 ORDER BY rowid";

  private static final String COLUMN_COUNTS = "SELECT ncol FROM " + BUILT_IN + "pragma_table_list";

  private final Connection connection;
  private Set<String> writing;
  private Set<String> jsonTables;
  private Map<String, String> namesOfTheNode;
  private List<Program.VirtualColumn> ranks;

  public VirtualTables(Connection connection) {
    this.connection = connection;
  }

  /**
   * Returns the name of a virtual table that the statement uses and whose content may differ
   * between nodes, or null if there is none.
   */
  public String ofTheNode(Program program) throws SQLException {
    if (program.virtualTables().isEmpty() && !program.writesVirtualTable()) {
      return null;
    }
    if (namesOfTheNode == null) {
      namesOfTheNode = findTablesOfTheNode();
    }
    String name = nameAmong(namesOfTheNode, program);
    if (name == null && readsCursorNumber(program)) {
      return "the column that is named like its full-text table";
    }
    return name == null && readsColumnCounts(program) && hasBrokenTable()
        ? "with a broken view, pragma_table_list.ncol"
        : name;
  }

  /** Whether the statement uses FTS5's hidden column before the rank, a connection's counter. */
  private boolean readsCursorNumber(Program program) throws SQLException {
    return ranks().stream()
        .map(rank -> new Program.VirtualColumn(rank.table(), rank.column() - 1))
        .anyMatch(program.virtualColumns()::contains);
  }

  /**
   * Whether no FTS5 table takes the result of {@code fts5_locale()}, which begins with random bytes
   * of the connection. Beside such a table, other uses of the result are missed.
   */
  public boolean exposesLocale(Program program) throws SQLException {
    return program.calls("fts5_locale")
        && program.callsLocaleWithout(ranks().stream().map(Program.VirtualColumn::table).toList());
  }

  private List<Program.VirtualColumn> ranks() throws SQLException {
    ranks = ranks == null ? findRanks() : ranks;
    return ranks;
  }

  private boolean readsColumnCounts(Program program) throws SQLException {
    return !Collections.disjoint(
        program.virtualColumns(), Program.explain(connection, COLUMN_COUNTS).virtualColumns());
  }

  /**
   * Whether a view or virtual table cannot be loaded. {@code PRAGMA table_list} then counts the
   * columns only of those views that its connection happens to have used.
   */
  public boolean hasBrokenTable() throws SQLException {
    return !query(COLUMN_COUNTS + " WHERE ncol = 0").isEmpty();
  }

  /** Takes note of a new view, which may be the content of a full-text table. */
  public void viewAdded() {
    namesOfTheNode = null;
  }

  private static String nameAmong(Map<String, String> names, Program program) {
    return Stream.concat(program.virtualTables().stream(), program.writtenVirtualTables().stream())
        .map(names::get)
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  /**
   * Whether the statement reads {@code pragma_optimize}, the only table-valued PRAGMA that writes.
   * Compares memory addresses, so the spelling of the name does not matter.
   */
  public boolean writesByReading(Program program) throws SQLException {
    if (program.virtualTables().isEmpty()) {
      return false;
    }
    if (writing == null) {
      Program optimize = explainIfPossible("SELECT 1 FROM " + BUILT_IN + "pragma_optimize");
      writing = optimize == null ? Set.of() : optimize.virtualTables();
    }
    return !Collections.disjoint(program.virtualTables(), writing);
  }

  /** Whether each address is that of a table of the schema, or of a function that walks JSON. */
  public boolean areOrdinary(Set<String> addresses) throws SQLException {
    if (addresses.isEmpty()) {
      return true;
    }
    if (jsonTables == null) {
      Set<String> found = new HashSet<>();
      for (String name : List.of("json_each", "json_tree", "jsonb_each", "jsonb_tree")) {
        Program program = explainIfPossible("SELECT 1 FROM " + BUILT_IN + name + "('1')");
        found.addAll(program == null ? Set.of() : program.virtualTables());
      }
      jsonTables = found;
    }
    Set<String> others = new HashSet<>(addresses);
    others.removeAll(jsonTables);
    return named(others).size() == others.size();
  }

  /** Returns the names of the database's virtual tables that have the given memory addresses. */
  public List<String> named(Set<String> addresses) throws SQLException {
    List<String> found = new ArrayList<>();
    if (addresses.isEmpty()) {
      return found;
    }
    for (String name : query("SELECT name" + VIRTUAL_TABLES)) {
      Program program = explainIfPossible("SELECT 1 FROM main." + SqlNames.quoted(name));
      if (program != null && !Collections.disjoint(program.virtualTables(), addresses)) {
        found.add(name);
      }
    }
    return found;
  }

  /**
   * Whether the statement uses one of these root pages itself, or as a full-text table's content.
   */
  public boolean reaches(Program program, Set<Integer> rootPages) throws SQLException {
    return reaches(program, rootPages, new HashSet<>());
  }

  private boolean reaches(Program program, Set<Integer> rootPages, Set<String> visited)
      throws SQLException {
    for (String name : named(program.virtualTables())) {
      Program content = contentOf(name);
      if (content != null && visited.add(name) && reaches(content, rootPages, visited)) {
        return true;
      }
    }
    return program.touchesOutsideTriggers(rootPages);
  }

  /** Returns the statement and the queries of all external content of its full-text tables. */
  public List<Program> withContent(Program statement) throws SQLException {
    List<Program> all = new ArrayList<>(List.of(statement));
    Set<String> visited = new HashSet<>();
    for (int i = 0; i < all.size(); i++) {
      Set<String> used = new HashSet<>(all.get(i).virtualTables());
      used.addAll(all.get(i).writtenVirtualTables());
      for (String name : named(used)) {
        Program content = visited.add(name) ? contentOf(name) : null;
        if (content != null) {
          all.add(content);
        }
      }
    }
    return all;
  }

  private Program contentOf(String table) throws SQLException {
    int place = query("SELECT name" + VIRTUAL_TABLES).indexOf(table);
    return contentQuery(query("SELECT sql" + VIRTUAL_TABLES).get(place));
  }

  /** Whether the statement reads or orders by the rank of a full-text search. */
  public boolean readsRank(Program program) throws SQLException {
    if (program.virtualTables().isEmpty()) {
      return false;
    }

    for (Program.VirtualColumn rank : ranks()) {
      if (program.virtualColumns().contains(rank)
          || program.orderedByRank().contains(rank.table())) {
        return true;
      }
    }
    return false;
  }

  private Map<String, String> findTablesOfTheNode() throws SQLException {
    Map<String, String> found = new HashMap<>();
    List<String> names = new ArrayList<>();
    names.add(PAGES);
    for (String pragma : query("SELECT name FROM " + BUILT_IN + "pragma_pragma_list")) {
      if (!PRAGMAS_OF_THE_CONTENT.contains(pragma)) {
        names.add("pragma_" + pragma);
      }
    }
    for (String name : names) {
      Program program = explainIfPossible("SELECT 1 FROM " + BUILT_IN + name);
      if (program != null) {
        program.virtualTables().forEach(address -> found.put(address, name));
      }
    }
    List<String> own = query("SELECT name" + VIRTUAL_TABLES);
    List<String> definitions = query("SELECT sql" + VIRTUAL_TABLES);
    // Repeat until nothing is added, because one table can be the content of another.
    for (int known = 0; known < found.size(); ) {
      known = found.size();
      for (int i = 0; i < own.size(); i++) {
        String source = sourceOfTheNode(definitions.get(i), found);
        Program program =
            source == null
                ? null
                : explainIfPossible("SELECT 1 FROM main." + SqlNames.quoted(own.get(i)));
        if (program != null) {
          program.virtualTables().forEach(address -> found.put(address, source));
        }
      }
    }
    return found;
  }

  /** Returns the node's own values that a virtual table with this definition shows, or null. */
  private String sourceOfTheNode(String definition, Map<String, String> known) throws SQLException {
    if (SqlNames.same(module(definition), PAGES)) {
      return PAGES;
    }
    Program program = contentQuery(definition);
    if (program == null) {
      return null;
    }
    // This answer is cached, so it must also hold once a view breaks.
    if (readsColumnCounts(program)) {
      return "pragma_table_list.ncol";
    }
    return program.readsRootPages() ? "sqlite_schema.rootpage" : nameAmong(known, program);
  }

  /** Returns a compiled query of a full-text table's external content, or null if it has none. */
  private Program contentQuery(String definition) throws SQLException {
    String content = content(definition);
    return content.isEmpty()
        ? null
        : explainIfPossible("SELECT * FROM main." + SqlNames.quoted(content));
  }

  /** Returns a full-text table's option {@code content}, which may be abbreviated; or "". */
  private static String content(String definition) {
    StatementShape shape = StatementShape.of(definition);
    String content = "";
    for (int i = 0; i < shape.tokens().size(); i++) {
      if (shape.isSymbol(i + 1, '=')
          && !shape.word(i).isEmpty()
          && "CONTENT".startsWith(shape.word(i))) {
        content = argumentFrom(shape, i + 2);
      }
    }
    return content;
  }

  /** Returns the rest of a module's argument, which FTS4 takes as one name even without quotes. */
  private static String argumentFrom(StatementShape shape, int first) {
    int[] ends = shape.endsOfParentheses();
    int end = first;
    while (end < shape.tokens().size() - 1 && !shape.isSymbol(end, ',')) {
      end = shape.isSymbol(end, '(') ? ends[end] + 1 : end + 1;
    }
    return end <= first + 1
        ? shape.text(first)
        : shape
            .sql()
            .substring(shape.tokens().get(first).start(), shape.tokens().get(end - 1).end());
  }

  /** Returns the module name in {@code CREATE VIRTUAL TABLE name USING module(…)}. */
  private static String module(String definition) {
    StatementShape shape = StatementShape.of(definition);
    int using = 0;
    while (using < shape.tokens().size() && !shape.word(using).equals("USING")) {
      using++;
    }
    return shape.text(using + 1);
  }

  private List<Program.VirtualColumn> findRanks() throws SQLException {
    List<Program.VirtualColumn> found = new ArrayList<>();
    for (String name :
        query(
            "SELECT '\"' || replace(name, '\"', '\"\"') || '\"' FROM sqlite_schema"
                + " WHERE type = 'table' AND rootpage = 0 AND sql LIKE '%fts5%'")) {
      Program program = explainIfPossible("SELECT rank FROM " + name);
      if (program != null) {
        found.addAll(program.virtualColumns());
      }
    }
    return found;
  }

  /**
   * Returns the compiled query, or null if the query does not compile, as for a PRAGMA that has no
   * table-valued form.
   */
  private Program explainIfPossible(String sql) throws SQLException {
    try {
      return Program.explain(connection, sql);
    } catch (SQLException failure) {
      if (SqlErrors.classify(failure).isStatementError()) {
        return null;
      }
      throw failure;
    }
  }

  private List<String> query(String sql) throws SQLException {
    List<String> values = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      while (rows.next()) {
        values.add(rows.getString(1));
      }
    }
    return values;
  }
}
