package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.Schema;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.facts.bytecode.Program;
import dev.lockstep.sql.facts.bytecode.TableNames;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.ColumnInfo;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlError;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.system.CancelFunction;
import dev.lockstep.sql.runtime.system.SystemRead;
import dev.lockstep.sql.runtime.system.SystemSchema;
import dev.lockstep.sql.runtime.system.SystemTable;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.StatementKind;
import dev.lockstep.sql.syntax.text.StatementShape;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Analyses statements that use system tables, which are in the schema {@code lockstep}. Such a
 * statement is compiled against a copy of the database's schema to which the system tables are
 * attached.
 */
final class SystemStatements {
  private static final String NO_TABLE = "no such table: " + SystemTable.SCHEMA + ".";
  private static final String NO_DATABASE = "unknown database " + SystemTable.SCHEMA;

  private static final Set<String> NO_FUNCTION =
      Set.of(
          "no such function: " + CancelFunction.CANCEL,
          "no such function: " + CancelFunction.TERMINATE);

  private SystemStatements() {}

  /** Whether the error is caused by the {@code lockstep} schema not being attached. */
  static boolean isMeantBy(SqlError error) {
    String message = SqlNames.lower(error.message());
    return message.startsWith(NO_TABLE)
        || message.equals(NO_DATABASE)
        || NO_FUNCTION.contains(message);
  }

  /**
   * Analyses a statement that uses system tables.
   *
   * @throws StatementException if the statement is invalid or writes
   */
  static AnalyzedStatement analyze(Catalog catalog, StatementShape shape)
      throws StatementException, SQLException {
    try (SchemaCopy copy = SchemaCopy.of(catalog.connection())) {
      SystemSchema.attach(copy.connection(), null);
      return copy.compilerLike(catalog).analyzeWithSystem(shape);
    }
  }

  /** Compiles a text in SQLite's dialect, on a connection that has the system tables. */
  static AnalyzedStatement compile(StatementShape shape, SqliteCompiler sqlite, Catalog catalog)
      throws StatementException, SQLException {
    if (shape.kind() == StatementKind.EXPLAIN) {
      return sqlite.compile(shape).withSystemRead(new SystemRead(Set.of(), List.of()));
    }
    sqlite.checkSize(shape);
    Program program = Program.explain(catalog.connection(), shape.sql());
    check(shape.kind(), program);
    AnalyzedStatement analyzed = sqlite.compile(shape);
    if (analyzed.writes()) {
      throw stored();
    }
    List<String> virtual = sqlite.virtualTables().named(program.virtualTables());
    SystemRead read = read(shape, program, catalog, virtual);
    List<ColumnInfo> columns = new ArrayList<>();
    for (ColumnInfo column : analyzed.columns()) {
      String table = sourceOf(column.table(), read, catalog);
      columns.add(new ColumnInfo(column.label(), table, column.declaredType()));
    }
    return analyzed.withMode(analyzed.mode(), columns).withSystemRead(read);
  }

  /**
   * Returns the table that clients are told a result column comes from. SQLite names it without its
   * schema, so a tool would save an edit of {@code lockstep.users} in the user's table {@code
   * users}. The name is empty where the two cannot be told apart.
   */
  private static String sourceOf(String table, SystemRead read, Catalog catalog)
      throws SQLException {
    if (read.tables().stream().noneMatch(each -> each.sqlName().equals(table))) {
      return table;
    } else if (catalog.convertsValues()) {
      boolean readsBoth = read.content().stream().anyMatch(each -> SqlNames.same(each, table));
      return readsBoth ? "" : new QualifiedName(SystemTable.SCHEMA, table).stored();
    }
    return catalog.schema().relation(table) == null ? table : "";
  }

  /**
   * Whether a query reads system tables alone. No SQL mode applies then, so that tools get the same
   * results in both.
   */
  static boolean readsNothingElse(AnalyzedStatement query) {
    return query.systemRead() != null && query.systemRead().content().isEmpty();
  }

  /** Refuses any statement on system tables that is not a read-only query. */
  private static void check(StatementKind kind, Program program) throws StatementException {
    if (kind != StatementKind.QUERY && program.writes() && !program.writesAttached()) {
      throw stored();
    }
    if (kind != StatementKind.QUERY || program.writesAttached()) {
      throw Refusal.notAllowed("the tables of the schema " + SystemTable.SCHEMA + " are read-only");
    }
  }

  private static StatementException stored() {
    return Refusal.unsupported(
        "the tables of the schema "
            + SystemTable.SCHEMA
            + " differ between nodes, so a write cannot use them; read them first, then write the"
            + " values");
  }

  /**
   * Returns the system tables and ordinary tables that a query reads.
   *
   * @param catalog has the connection on which the query was compiled
   * @param virtual the names of the virtual tables that the query reads
   */
  private static SystemRead read(
      StatementShape shape, Program program, Catalog catalog, List<String> virtual)
      throws SQLException {
    Connection connection = catalog.connection();
    return new SystemRead(
        tables(connection, program.attachedRoots()),
        TableNames.of(connection, program.roots(), virtual),
        shadowed(shape, catalog.schema()),
        program.calls(CancelFunction.CANCEL)
            || program.calls(CancelFunction.TERMINATE)
            || AccessSchema.revealsFilePath(connection, program)
            || (!program.virtualTables().isEmpty()
                && !AccessSchema.findVirtualTables(connection)
                    .keySet()
                    .containsAll(program.virtualTables())));
  }

  private static Set<SystemTable> shadowed(StatementShape shape, Schema schema) {
    Set<SystemTable> shadowed = EnumSet.noneOf(SystemTable.class);
    for (SystemTable table : SystemTable.values()) {
      SchemaObject namesake = schema.relation(table.sqlName());
      if (namesake != null
          && !namesake.stored().type().equals("index")
          && hasUnqualified(shape, table.sqlName())) {
        shadowed.add(table);
      }
    }
    return shadowed;
  }

  private static boolean hasUnqualified(StatementShape shape, String name) {
    return IntStream.range(1, shape.tokens().size())
        .anyMatch(i -> !shape.isSymbol(i - 1, '.') && SqlNames.same(shape.text(i), name));
  }

  private static Set<SystemTable> tables(Connection connection, Set<Integer> roots)
      throws SQLException {
    Set<SystemTable> tables = EnumSet.noneOf(SystemTable.class);
    try (Statement statement = connection.createStatement();
        ResultSet rows =
            statement.executeQuery(
                "SELECT rootpage, name FROM " + SystemTable.SCHEMA + ".sqlite_schema")) {
      while (rows.next()) {
        if (roots.contains(rows.getInt(1))) {
          tables.add(SystemTable.valueOf(SqlNames.upper(rows.getString(2))));
        }
      }
    }
    return tables;
  }
}
