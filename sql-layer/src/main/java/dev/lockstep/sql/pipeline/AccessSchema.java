package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.bind.MentionBinder;
import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.Mention;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.facts.bytecode.Program;
import dev.lockstep.sql.facts.bytecode.VirtualTables;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.CallerView;
import dev.lockstep.sql.pipeline.statement.RequiredRights;
import dev.lockstep.sql.runtime.access.Privilege;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.runtime.function.NextValueFunction;
import dev.lockstep.sql.runtime.stored.CounterUpdate;
import dev.lockstep.sql.runtime.stored.InternalTables;
import dev.lockstep.sql.runtime.stored.ObjectTable;
import dev.lockstep.sql.runtime.stored.SequenceUpdate;
import dev.lockstep.sql.runtime.stored.WrittenTexts;
import dev.lockstep.sql.runtime.system.SystemRead;
import dev.lockstep.sql.runtime.system.SystemSchema;
import dev.lockstep.sql.runtime.system.SystemTable;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.StatementKind;
import dev.lockstep.sql.syntax.text.StatementShape;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.Connection;
import java.sql.PreparedStatement;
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
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the rights that a statement needs. Its bytecode shows the tables and views that it names,
 * because it is compiled on an empty copy of the schema that has plain tables in place of views,
 * and no triggers or foreign keys. Valid for one schema version; not thread-safe.
 */
final class AccessSchema implements AutoCloseable {
  /** The tables of the schema, which every user may read. */
  private static final Set<String> FREE =
      Set.of("sqlite_schema", WrittenTexts.TABLE, ObjectTable.TABLE);

  /** Table-valued functions whose rows depend only on their arguments. */
  private static final List<String> HARMLESS =
      List.of("json_each", "json_tree", "jsonb_each", "jsonb_tree", "generate_series");

  /**
   * The PRAGMAs that require the CREATE privilege, because they reveal row data or, in the case of
   * {@code optimize}, write.
   */
  private static final Set<String> TELLING =
      Set.of("foreign_key_check", "integrity_check", "quick_check", "optimize");

  /** A query for the path of the node's database file. */
  private static final String FILE = "SELECT file FROM temp.pragma_database_list";

  /** A query that needs the same privilege as PRAGMA foreign_key_check. */
  private static final String ORPHANS = "SELECT 1 FROM temp.pragma_foreign_key_check";

  /** The column of a sequence's increment. It is part of the definition, which all users see. */
  private static final Set<Integer> INCREMENT = Set.of(1);

  private final Connection source;
  private final StatementCompiler compiler;
  private final TableRights tables;

  /** Null until it is needed. */
  private SchemaCopy copy;

  private final Map<Integer, String> namesByRoot = new HashMap<>();
  private final Set<Integer> sequenceRoots = new HashSet<>();
  private Map<String, String> namesByAddress;

  /** Uses the compiler's schema, which must not change meanwhile. */
  AccessSchema(StatementCompiler compiler) {
    this.source = compiler.connection();
    this.compiler = compiler;
    this.tables = new TableRights(compiler);
  }

  private Connection copy() throws SQLException {
    if (copy == null) {
      SchemaCopy made = SchemaCopy.ofTables(source, viewsAsTables(source));
      try {
        made.execute("PRAGMA foreign_keys = OFF");
        readRoots(made);
      } catch (SQLException | RuntimeException | Error e) {
        try (made) {
          throw e;
        }
      }
      copy = made;
    }
    return copy.connection();
  }

  private void readRoots(SchemaCopy copy) throws SQLException {
    try (Statement statement = copy.connection().createStatement();
        ResultSet row =
            statement.executeQuery(
                "SELECT rootpage, tbl_name, sql FROM sqlite_schema WHERE rootpage > 0")) {
      while (row.next()) {
        namesByRoot.put(row.getInt(1), SqlNames.lower(row.getString(2)));
        if (row.getString(3) != null && SequenceUpdate.isSequence(row.getString(3))) {
          sequenceRoots.add(row.getInt(1));
        }
      }
    }
    namesByRoot.put(1, "sqlite_schema");
  }

  private static List<String> viewsAsTables(Connection source) throws SQLException {
    List<String> tables = new ArrayList<>();
    String query = "SELECT name FROM sqlite_schema WHERE type = 'view'";
    try (Statement statement = source.createStatement();
        ResultSet views = statement.executeQuery(query)) {
      while (views.next()) {
        List<String> names = quotedColumns(source, views.getString(1));
        if (!names.isEmpty()) {
          tables.add(
              "CREATE TABLE "
                  + SqlNames.quoted(views.getString(1))
                  + "("
                  + String.join(", ", names)
                  + ")");
        }
      }
    }
    return tables;
  }

  /** Returns a view's column names, or none if it is broken, as after its table was dropped. */
  private static List<String> quotedColumns(Connection source, String view) throws SQLException {
    List<String> names = new ArrayList<>();
    // Each view needs its own statement, because sqlite-jdbc closes one that fails.
    try (PreparedStatement columns =
        source.prepareStatement("SELECT name FROM temp.pragma_table_xinfo(?)")) {
      columns.setString(1, view);
      try (ResultSet column = columns.executeQuery()) {
        while (column.next()) {
          names.add(SqlNames.quoted(column.getString(1)));
        }
      }
    } catch (SQLException e) {
      if (!SqlErrors.classify(e).isStatementError()) {
        throw e;
      }
    }
    return names;
  }

  RequiredRights required(AnalyzedStatement statement) throws SQLException {
    if (statement.program() != null) {
      return statement.program().<SQLException, SQLException>required(this::required);
    }
    if (statement.access() != null && statement.callerView() == null) {
      return statement.access().required();
    }
    if (statement.systemRead() != null) {
      return ofSystem(statement);
    }
    if (statement.explanation() != null) {
      AnalyzedStatement explained = statement.explanation().statement();
      return explained == null ? RequiredRights.NOTHING : required(explained);
    }
    return ofText(statement);
  }

  private RequiredRights ofText(AnalyzedStatement statement) throws SQLException {
    CallerView view = statement.callerView();
    String sql = view == null ? statement.sql() : view.sql();
    // Lowering hides the forms by which a statement is confined to one counter.
    String written = Objects.requireNonNullElse(statement.mode().originalSql(), statement.sql());
    RequiredRights named =
        sql.isEmpty()
            ? RequiredRights.NOTHING
            : required(StatementShape.of(sql), statement.kind(), written);
    return tables.complete(view == null ? named : named.and(view.rights()));
  }

  private RequiredRights required(StatementShape shape, StatementKind kind, String written)
      throws SQLException {
    return switch (kind) {
      case QUERY, DML -> ofProgram(shape, written);
      case DDL, MAINTENANCE, PRAGMA_WRITE -> RequiredRights.CREATE;
      case SAVEPOINT_CONTROL, TRANSACTION_CONTROL -> RequiredRights.NOTHING;
      case PRAGMA_READ -> {
        String name = SqlNames.lower(shape.text(shape.isSymbol(2, '.') ? 3 : 1));
        yield TELLING.contains(name) ? RequiredRights.CREATE : RequiredRights.NOTHING;
      }
      case EXPLAIN -> {
        int first = shape.word(1).equals("QUERY") ? 3 : 1;
        if (first >= shape.tokens().size()) {
          yield RequiredRights.SUPERUSER;
        }
        StatementShape explained =
            StatementShape.of(shape.sql().substring(shape.tokens().get(first).start()));
        yield explained.kind() == StatementKind.EXPLAIN
            ? RequiredRights.SUPERUSER
            : required(explained, explained.kind(), written);
      }
      case ACCESS -> RequiredRights.SUPERUSER;
    };
  }

  /**
   * Returns the privileges needed by a query on Lockstep's system tables. Compiling the query
   * requires attaching those tables. They are attached to a separate, temporary copy of the schema,
   * so that table names in later statements cannot accidentally resolve to them.
   */
  private RequiredRights ofSystem(AnalyzedStatement statement) throws SQLException {
    SystemRead read = statement.systemRead();
    if (read.forAdministrators() || !read.tables().stream().allMatch(SystemTable::isPublic)) {
      return RequiredRights.SUPERUSER;
    }
    try (AccessSchema schema = new AccessSchema(compiler)) {
      SystemSchema.attach(schema.copy(), null);
      return schema.ofText(statement);
    }
  }

  private RequiredRights ofProgram(StatementShape shape, String written) throws SQLException {
    SequenceUpdate.Query number = SequenceUpdate.queryOf(shape.sql());
    if (number != null && number.counter() != null) {
      // Whoever may insert can advance the table's counter anyway.
      return RequiredRights.toUse(number.sequence(), Privilege.INSERT.bit());
    } else if (number != null) {
      return RequiredRights.toUse(number.sequence(), Privilege.USAGE.bit());
    }
    Program program;
    try {
      program = Program.explain(copy(), shape.sql());
    } catch (SQLException e) {
      if (!SqlErrors.classify(e).isStatementError()) {
        throw e;
      }
      // The statement names what its own request has created. Only a user with CREATE gets here.
      return RequiredRights.CREATE;
    }
    if (program.usesTemp()) {
      return RequiredRights.SUPERUSER;
    }
    Map<String, Integer> tables = new TreeMap<>();
    for (int root : program.readRoots()) {
      boolean isIncrement =
          sequenceRoots.contains(root) && program.readColumns(root).equals(INCREMENT);
      if (!isIncrement && !isOnlyTarget(root, program, shape)) {
        add(tables, nameOf(root), Privilege.SELECT.bit());
      }
    }
    joinedTables(shape).forEach(table -> add(tables, table, Privilege.SELECT.bit()));
    int changes = changes(shape);
    for (int root : program.writtenRoots()) {
      add(tables, nameOf(root), changes);
    }
    // Only explicit nextval() calls count; a call in a column default needs no privilege.
    Set<String> sequences = NextValueFunction.calledBy(shape);
    if (sequences == null || revealsFilePath(copy.connection(), program)) {
      return RequiredRights.SUPERUSER;
    }
    for (String sequence : sequences) {
      if (!isOnlyDefault(sequence, program, written)) {
        tables.merge(sequence, Privilege.USAGE.bit(), (a, b) -> a | b);
      }
    }
    RequiredRights general = RequiredRights.NOTHING;
    for (String address : program.virtualTables()) {
      String name = nameOf(address);
      if (name == null) {
        if (!Program.explain(copy.connection(), ORPHANS).virtualTables().contains(address)) {
          return RequiredRights.SUPERUSER;
        }
        general = RequiredRights.CREATE;
      } else if (!name.isEmpty()) {
        add(tables, name, Privilege.SELECT.bit());
      }
    }
    for (String address : program.writtenVirtualTables()) {
      String name = nameOf(address);
      if (name == null || name.isEmpty()) {
        return RequiredRights.SUPERUSER;
      }
      tables.merge(name, changes, (a, b) -> a | b);
    }
    List<RequiredRights> all = new ArrayList<>(List.of(general));
    tables.forEach((table, rights) -> all.add(RequiredRights.toUse(table, rights)));
    if (Stream.concat(program.readRoots().stream(), program.writtenRoots().stream())
        .anyMatch(root -> nameOf(root).equals(CounterUpdate.TABLE))) {
      all.add(new CounterRights(Words.of(written)).required(changes));
    }
    return RequiredRights.all(all);
  }

  /**
   * Every insert of a serial key uses the counters, so only the text tells who needs rights on
   * them. Only a translation can name postings, and only beside their table.
   */
  private static void add(Map<String, Integer> tables, String name, int right) {
    if (!FREE.contains(name)
        && !name.equals(CounterUpdate.TABLE)
        && !name.startsWith(InternalTables.POSTINGS_PREFIX)) {
      tables.merge(name, right, (a, b) -> a | b);
    }
  }

  /** SQLite also reads a table to change it. {@link ChangeRights} tells whether the user does. */
  private boolean isOnlyTarget(int root, Program program, StatementShape shape) {
    String table = nameOf(root);
    if (program.writtenRoots().stream().map(this::nameOf).noneMatch(table::equals)) {
      return false;
    } else if (sequenceRoots.contains(root)) {
      return shape.word(shape.verb()).equals("UPDATE");
    }
    return shape.tokens().stream()
            .filter(token -> SqlNames.same(token.unquoted(shape.sql()), table))
            .count()
        == 1;
  }

  /** The translation of MERGE and of {@code SET c = DEFAULT} spells out a column's default. */
  private boolean isOnlyDefault(String sequence, Program program, String written)
      throws SQLException {
    Set<String> explicit = NextValueFunction.calledBy(StatementShape.of(written));
    if (explicit == null || explicit.contains(sequence)) {
      return false;
    }
    return program.writtenRoots().stream()
        .map(this::nameOf)
        .map(compiler.mode().catalog().schema()::relation)
        .filter(Objects::nonNull)
        .map(table -> NextValueFunction.calledBy(StatementShape.of(table.stored().sql())))
        .anyMatch(defaults -> defaults != null && defaults.contains(sequence));
  }

  private int changes(StatementShape shape) throws SQLException {
    return ChangeRights.of(shape, compiler.mode().catalog());
  }

  /** Returns the tables of a statement with LEFT JOIN, which SQLite leaves out if it is unused. */
  private List<String> joinedTables(StatementShape shape) throws SQLException {
    boolean mayOmit =
        IntStream.range(0, shape.tokens().size()).anyMatch(i -> shape.word(i).equals("LEFT"));
    StatementTree tree = mayOmit ? SqlParser.tryParse(shape.sql()) : null;
    if (tree == null) {
      return List.of();
    }
    Catalog catalog = compiler.mode().catalog();
    Set<String> names = new HashSet<>();
    MentionBinder.of(new ParsedStatement(shape.sql(), tree), catalog)
        .of(Mention.Entry.class)
        .forEach(entry -> names.add(SqlNames.lower(entry.table())));
    return catalog.schema().objects(SchemaObject.Kind.TABLE, SchemaObject.Kind.VIEW).stream()
        .map(table -> table.id().storedName())
        .filter(names::contains)
        .toList();
  }

  private String nameOf(int root) {
    String name = namesByRoot.get(root);
    if (name == null) {
      throw new IllegalStateException("no table has root page " + root);
    }
    return name;
  }

  /**
   * Returns the name of the virtual table that EXPLAIN shows at this memory address. Returns an
   * empty string if every user may read the table, or null if the address is unknown.
   */
  private String nameOf(String address) throws SQLException {
    if (namesByAddress == null) {
      namesByAddress = findVirtualTables(copy.connection());
    }
    return namesByAddress.get(address);
  }

  /**
   * Whether the compiled statement reads the path of the database file from {@code
   * pragma_database_list}. Lockstep hides that path in the result of PRAGMA database_list.
   */
  static boolean revealsFilePath(Connection connection, Program program) throws SQLException {
    return !program.virtualTables().isEmpty()
        && !Collections.disjoint(
            program.virtualColumns(), Program.explain(connection, FILE).virtualColumns());
  }

  /**
   * Maps the memory addresses of virtual tables to lower-case names. Built-in tables that every
   * user may read map to the empty string.
   */
  static Map<String, String> findVirtualTables(Connection connection) throws SQLException {
    Map<String, String> found = new HashMap<>();
    for (String name : HARMLESS) {
      find(connection, VirtualTables.BUILT_IN + name, "", found);
    }
    for (String pragma : names(connection, "SELECT name FROM temp.pragma_pragma_list")) {
      if (!TELLING.contains(pragma)) {
        find(connection, VirtualTables.BUILT_IN + "pragma_" + pragma, "", found);
      }
    }
    for (String name :
        names(connection, "SELECT name FROM sqlite_schema WHERE type = 'table' AND rootpage = 0")) {
      find(connection, "main." + SqlNames.quoted(name), SqlNames.lower(name), found);
    }
    return found;
  }

  private static void find(
      Connection connection, String table, String name, Map<String, String> found)
      throws SQLException {
    try {
      Program.explain(connection, "SELECT 1 FROM " + table)
          .virtualTables()
          .forEach(address -> found.put(address, name));
    } catch (SQLException e) {
      // Some PRAGMAs have no table-valued function, so a compile error is expected for them.
      if (!SqlErrors.classify(e).isStatementError()) {
        throw e;
      }
    }
  }

  private static List<String> names(Connection connection, String sql) throws SQLException {
    List<String> names = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(sql)) {
      while (row.next()) {
        names.add(row.getString(1));
      }
    }
    return names;
  }

  @Override
  public void close() throws SQLException {
    if (copy != null) {
      copy.close();
    }
  }
}
