package dev.lockstep.sql.ddl.source;

import dev.lockstep.sql.catalog.StoredCatalog;
import dev.lockstep.sql.legacy.schema.SchemaReader;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.ColumnInfo;
import dev.lockstep.sql.pipeline.statement.ResultColumns;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.runtime.stored.ObjectTable;
import dev.lockstep.sql.runtime.stored.WrittenTexts;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.StatementKind;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Lets a client's query of {@code sqlite_schema} read the written texts, by putting a subquery in
 * the table's place. Under the alias {@code stored_schema}, the table stays as it is.
 */
public final class SchemaQuery extends TreeWalker<RuntimeException> {
  private static final String STORED_ALIAS = "stored_schema";
  private static final Set<String> NAMES = Set.of("sqlite_schema", "sqlite_master");
  private static final List<String> COLUMNS =
      List.of("type", "name", "tbl_name", "rootpage", "sql");
  private static final List<String> ROWID_NAMES = List.of("rowid", "_rowid_", "oid");

  /** Unlike {@code coalesce}, this subquery keeps the column's declared type and affinity. */
  private static final String TEXT =
      "(SELECT written FROM main."
          + WrittenTexts.TABLE
          + " WHERE stored = s.sql UNION ALL SELECT s.sql) AS sql";

  private final Words words;
  private final EditedText edited;
  private final Set<String> tokens;

  /** The names of the rowid that the query uses. A subquery has no rowid unless it selects one. */
  private final List<String> rowids;

  private final Deque<String> commonTables = new ArrayDeque<>();
  private boolean hasStar;

  private SchemaQuery(String sql) {
    words = Words.of(sql);
    edited = new EditedText(sql);
    tokens = Set.copyOf(SqlTexts.tokens(sql));
    rowids = ROWID_NAMES.stream().filter(tokens::contains).toList();
  }

  /**
   * Returns a query that reads the written texts, or the statement itself if it needs none.
   *
   * @param database the database as it is before the request
   */
  public static AnalyzedStatement redirect(AnalyzedStatement statement, Connection database)
      throws SQLException {
    String sql = statement.sql();
    if (sql.equals(SchemaReader.CATALOG_QUERY) && ObjectTable.exists(database)) {
      return statement.withSql(StoredCatalog.DEFINING_ROWS);
    }
    if (statement.kind() != StatementKind.QUERY
        || statement.writes()
        || statement.lock() != null
        || !SqlNames.lower(sql).contains("sqlite_")
        || !WrittenTexts.hasTable(database)
        || !(SqlParser.tryParse(sql) instanceof StatementTree.Read read)) {
      return statement;
    }
    SchemaQuery query = new SchemaQuery(sql);
    query.statement(read);
    String redirected = query.edited.current();
    return !redirected.equals(sql) && compilesLike(statement, redirected, database)
        ? statement.withSql(redirected)
        : statement;
  }

  /** A subquery cannot stand in everywhere, as in {@code main.sqlite_schema.sql}. */
  private static boolean compilesLike(AnalyzedStatement original, String sql, Connection database)
      throws SQLException {
    try (PreparedStatement compiled = database.prepareStatement(sql)) {
      return labels(ResultColumns.withFixedLabels(compiled, sql))
          .equals(labels(original.columns()));
    } catch (SQLException e) {
      if (SqlErrors.classify(e).isStatementError()) {
        return false;
      }
      throw e;
    }
  }

  private static List<String> labels(List<ColumnInfo> columns) {
    return columns.stream().map(ColumnInfo::label).toList();
  }

  @Override
  public void query(QueryTree query) {
    query.with().forEach(table -> commonTables.push(SqlNames.lower(table.name())));
    super.query(query);
    query.with().forEach(table -> commonTables.pop());
  }

  @Override
  protected void select(QueryTree.Select select) {
    for (QueryTree.Output output : select.outputs()) {
      if (output.expression().form() == Form.STAR) {
        hasStar = true;
        if (!rowids.isEmpty() && select.from().size() == 1 && isSchema(select.from().get(0))) {
          edited.replace(output.span(), String.join(", ", COLUMNS));
        }
      }
    }
    super.select(select);
  }

  @Override
  protected void output(QueryTree.Output output) {
    super.output(output);
    String label = edited.original(output.span());
    String text = edited.current(output.span());
    if (output.alias() == null && output.expression().form() != Form.STAR && !text.equals(label)) {
      edited.replace(output.span(), text + " AS " + Words.name(label));
    }
  }

  @Override
  protected void join(QueryTree.Join join) {
    if (isSchema(join) && (hasStar || tokens.contains("sql"))) {
      int first = join.span().firstToken(words.tokens());
      int name = words.isSymbol(first + 1, '.') ? first + 2 : first;
      edited.replace(
          new Span(join.span().start(), words.tokens().get(name).end()),
          subquery() + (join.alias() == null ? " AS " + words.unquoted(name) : ""));
    }
    super.join(join);
  }

  private boolean isSchema(QueryTree.Join join) {
    return join.source() instanceof QueryTree.Named named
        && NAMES.contains(SqlNames.lower(named.name()))
        && (named.schema() == null
            ? !commonTables.contains(SqlNames.lower(named.name()))
            : SqlNames.same("main", named.schema()))
        && !SqlNames.same(STORED_ALIAS, join.alias());
  }

  /** Leaves out the root page if possible, because it differs between nodes. */
  private String subquery() {
    return "(SELECT type, name, tbl_name, "
        + (hasStar || tokens.contains("rootpage") ? "rootpage, " : "")
        + TEXT
        + rowids.stream().map(name -> ", rowid AS " + name).collect(Collectors.joining())
        + " FROM main.sqlite_schema AS s)";
  }
}
