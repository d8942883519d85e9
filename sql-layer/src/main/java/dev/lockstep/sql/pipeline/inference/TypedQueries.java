package dev.lockstep.sql.pipeline.inference;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.QueryTree.Join;
import dev.lockstep.sql.syntax.QueryTree.Output;
import dev.lockstep.sql.syntax.QueryTree.Select;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.StatementTree.Assignment;
import dev.lockstep.sql.syntax.StatementTree.Target;
import dev.lockstep.sql.syntax.StatementTree.Upsert;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlTokens;
import dev.lockstep.sql.syntax.text.StatementKind;
import dev.lockstep.sql.syntax.text.StatementShape;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Turns a statement into SELECTs from which its types can be inferred. A query is used as it is. An
 * INSERT, UPDATE or DELETE yields one SELECT for its RETURNING columns and others for its
 * parameters. For example, the parameter of {@code DELETE FROM t WHERE a = ?} is typed through
 * {@code SELECT 1 FROM t WHERE a = ?}.
 */
public final class TypedQueries {
  /**
   * The pseudo-function that represents an assignment during type inference: {@code SET a = ? + 1}
   * becomes {@code lockstep_assign(a, ? + 1)}.
   */
  public static final String ASSIGN = "lockstep_assign";

  /**
   * A query used only to infer parameter types.
   *
   * @param targets the columns in which its result is stored; may be empty
   */
  record Source(String query, List<CatalogTable.Column> targets) {}

  private final String sql;
  private final Catalog catalog;
  private final List<Source> sources = new ArrayList<>();
  private final Map<Integer, CatalogTable.Column> stored = new HashMap<>();
  private String columns;

  /** The statement's WITH clause, or an empty string. */
  private String with = "";

  private CatalogTable table;
  private String tableSource = "";
  private String tableName = "";
  private final List<String> assignments = new ArrayList<>();

  private TypedQueries(String sql, Catalog catalog) {
    this.sql = sql;
    this.catalog = catalog;
  }

  public static TypedQueries of(String statement, Catalog catalog) throws SQLException {
    String text = NumberedText.of(statement).text();
    TypedQueries queries = new TypedQueries(text, catalog);
    // A query is not taken apart, so it needs no tree.
    if (StatementShape.of(text).kind() == StatementKind.QUERY) {
      queries.columns = text;
    } else {
      queries.read(SqlParser.tryParse(text));
    }
    return queries;
  }

  /**
   * Returns an SQLite query with the statement's result columns, or null if the statement has none.
   */
  String columns() {
    return columns;
  }

  List<Source> sources() {
    return sources;
  }

  /**
   * Returns the target column of each parameter that is stored directly, as in {@code SET a = ?},
   * keyed by parameter number.
   */
  Map<Integer, CatalogTable.Column> stored() {
    return stored;
  }

  private void read(StatementTree tree) throws SQLException {
    if (tree instanceof StatementTree.Insert insert && findTable(insert.target())) {
      insert(insert);
    } else if (tree instanceof StatementTree.SearchedChange change && findTable(change.target())) {
      change(change);
    }
  }

  /** Stores the table that the statement writes to, and returns whether the catalog has it. */
  private boolean findTable(Target target) throws SQLException {
    with = sql.substring(0, target.span().start());
    table = catalog.table(target.table());
    tableName = SqlNames.quoted(target.alias());
    tableSource =
        SqlNames.quoted(target.table())
            + (target.alias().equals(target.table()) ? "" : " AS " + tableName);
    return table != null;
  }

  private void insert(StatementTree.Insert insert) {
    List<CatalogTable.Column> targets =
        insert.columns().isEmpty()
            ? table.insertable()
            : insert.columns().stream().map(table::column).toList();
    QueryTree rows = insert.rows();
    if (rows != null && rows.with().isEmpty() && rows.selects().get(0).isValues()) {
      rows.selects().stream()
          .filter(Select::isValues)
          .forEach(row -> assignRow(targets, row.outputs()));
    } else if (rows != null) {
      sources.add(new Source(with + rows.span().in(sql), targets));
    }
    for (Upsert upsert : insert.upserts()) {
      upsert.assignments().forEach(this::assign);
      addAssigned(upsert.where() == null ? "" : "WHERE " + withoutExcluded(upsert.where().span()));
    }
    returning(insert.returning());
    addAssigned("");
  }

  private void change(StatementTree.SearchedChange change) {
    change.assignments().forEach(this::assign);
    if (!change.from().isEmpty()) {
      tableSource += ", " + text(change.from(), Join::span);
    }
    returning(change.returning());
    addAssigned(
        clause(" WHERE ", change.where())
            + (change.orderBy().isEmpty()
                ? ""
                : " ORDER BY " + text(change.orderBy(), Expression::span))
            + clause(" LIMIT ", change.limit().count())
            + clause(" OFFSET ", change.limit().offset()));
  }

  private void assignRow(List<CatalogTable.Column> targets, List<Output> values) {
    for (int i = 0; i < Math.min(targets.size(), values.size()); i++) {
      assign(targets.get(i), values.get(i).expression());
    }
  }

  private void assign(Assignment assignment) {
    if (assignment.columns().size() == 1) {
      assign(table.column(assignment.columns().get(0)), assignment.value());
    } else {
      assignments.add(withoutExcluded(assignment.span()));
    }
  }

  private void assign(CatalogTable.Column target, Expression value) {
    if (value.form() == Form.PARAMETER) {
      if (target != null) {
        stored.putIfAbsent(Integer.valueOf(value.name()), target);
      }
    } else if (SqlTokens.parameterCount(value.span().in(sql)) > 0) {
      String text = "(" + withoutExcluded(value.span()) + ")";
      assignments.add(
          target == null
              ? text
              : ASSIGN
                  + "("
                  + tableName
                  + "."
                  + SqlNames.quoted(target.name())
                  + ", "
                  + text
                  + ")");
    }
  }

  /** Drops the qualifier of an upsert's {@code excluded.x}, which has the type of the table's x. */
  private String withoutExcluded(Span span) {
    StatementShape part = StatementShape.of(span.in(sql));
    EditedText text = new EditedText(part.sql());
    for (int i = 0; i < part.tokens().size(); i++) {
      if (part.word(i).equals("EXCLUDED") && part.isSymbol(i + 1, '.')) {
        text.replace(new Span(part.tokens().get(i).start(), part.tokens().get(i + 1).end()), "");
      }
    }
    return text.current();
  }

  private void returning(List<Output> outputs) {
    if (!outputs.isEmpty()) {
      columns = "SELECT " + text(outputs, Output::span) + " FROM " + tableSource;
    }
  }

  private String clause(String keyword, Expression value) {
    return value == null ? "" : keyword + value.span().in(sql);
  }

  private <T> String text(List<T> nodes, Function<T, Span> span) {
    return span.apply(nodes.get(0)).through(span.apply(nodes.get(nodes.size() - 1))).in(sql);
  }

  /**
   * Adds a SELECT that is used to infer the parameter types of a SET list and its WHERE clause. The
   * select list consists of the assignments collected so far.
   */
  private void addAssigned(String condition) {
    boolean conditionMatters = condition.indexOf('?') >= 0;
    if (assignments.isEmpty() && !conditionMatters) {
      return;
    }
    String list = assignments.isEmpty() ? "1" : String.join(", ", assignments);
    sources.add(
        new Source(with + "SELECT " + list + " FROM " + tableSource + " " + condition, List.of()));
    assignments.clear();
  }
}
