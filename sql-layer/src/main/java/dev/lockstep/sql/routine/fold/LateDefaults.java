package dev.lockstep.sql.routine.fold;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.runtime.compute.RaisedError;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Writes into a statement the defaults whose functions need a subquery. SQLite's table cannot have
 * such a default. It has one that fails, so a write that does not pass here stores no wrong value.
 * A default is also late if its function finds other objects on the writer's search path.
 */
public final class LateDefaults {
  private static final String MESSAGE =
      "a default whose function has a query or a volatile variable cannot be computed here; give"
          + " the column a value, or add it without the default";

  /** Stands for the default in the stored form. Tables are recognised by its message. */
  static final String PLACEHOLDER =
      "(" + RaisedError.call(Words.string(Refusal.UNSUPPORTED), Words.string(MESSAGE)) + ")";

  private final String sql;
  private final EditedText text;
  private final CatalogTable table;

  /** The written defaults by column. */
  private final Map<String, String> defaults = new TreeMap<>(SqlNames.ORDER);

  private LateDefaults(String sql, CatalogTable table, List<String> late, Catalog catalog)
      throws SQLException {
    this.sql = sql;
    this.text = new EditedText(sql);
    this.table = table;
    String written = catalog.schema().relation(table.name()).writtenText();
    for (CatalogTable.Column column : table.columns()) {
      Definition.Column source =
          late.stream().anyMatch(each -> SqlNames.same(each, column.name()))
              ? catalog.writtenColumn(table, column)
              : null;
      for (Constraint each : source == null ? List.<Constraint>of() : source.constraints()) {
        if (each.rule() instanceof Constraint.Default given) {
          defaults.put(column.name(), "(" + given.value().span().in(written) + ")");
        }
      }
    }
  }

  private static List<String> lateColumns(
      CatalogTable table, Catalog catalog, Translator translator)
      throws StatementException, SQLException {
    List<String> late = new ArrayList<>();
    table.columns().stream().filter(LateDefaults::isLate).forEach(each -> late.add(each.name()));
    SchemaObject object = catalog.schema().relation(table.name());
    if (object != null
        && object.kind() == SchemaObject.Kind.TABLE
        && catalog.namespace().mayDifferFromDefinitions()) {
      DefinitionFolding folding = DefinitionFolding.of(object, catalog, translator);
      late.addAll(folding == null ? List.of() : folding.unsuitableDefaults());
    }
    return late;
  }

  private static boolean isLate(CatalogTable.Column column) {
    return column.defaultText() != null && column.defaultText().contains(MESSAGE);
  }

  /** Returns a write with the late defaults that it needs, and any other statement unchanged. */
  public static String writtenInto(
      ParsedStatement statement, Catalog catalog, Translator translator)
      throws StatementException, SQLException {
    StatementTree tree = statement.tree();
    StatementTree.Target target = catalog.routines().isEmpty() ? null : ChangedRows.target(tree);
    CatalogTable table = target == null ? null : catalog.table(target.table());
    List<String> columns = table == null ? List.of() : lateColumns(table, catalog, translator);
    if (columns.isEmpty()) {
      return statement.sql();
    }
    LateDefaults late = new LateDefaults(statement.sql(), table, columns, catalog);
    if (tree instanceof StatementTree.Insert insert) {
      late.insert(insert.columns(), insert.source(), insert.rows());
      insert.upserts().forEach(upsert -> late.assign(upsert.assignments()));
    } else if (tree instanceof StatementTree.Update update) {
      late.assign(update.assignments());
    } else if (tree instanceof StatementTree.Merge merge) {
      late.assign(merge.assignments());
      if (merge.values() != null) {
        late.insert(merge.columns(), merge.values().span(), merge.values());
      }
    }
    return late.text.current();
  }

  private void assign(List<StatementTree.Assignment> assignments) {
    for (StatementTree.Assignment assignment : assignments) {
      Expression value = assignment.value();
      replaceKeywords(
          assignment.columns(),
          value.form() == Expression.Form.ROW ? value.operands() : List.of(value));
    }
  }

  private void replaceKeywords(List<String> columns, List<Expression> values) {
    for (int i = 0; i < Math.min(columns.size(), values.size()); i++) {
      if (values.get(i).ungrouped().form() == Expression.Form.KEYWORD
          && defaults.containsKey(columns.get(i))) {
        text.replace(values.get(i).span(), defaults.get(columns.get(i)));
      }
    }
  }

  /** Takes no rows for DEFAULT VALUES. */
  private void insert(List<String> listed, Span source, QueryTree rows) {
    List<String> given = listed.isEmpty() ? impliedColumns(rows) : listed;
    for (QueryTree.Select row : rows == null ? List.<QueryTree.Select>of() : rows.selects()) {
      replaceKeywords(given, row.outputs().stream().map(QueryTree.Output::expression).toList());
    }
    List<String> missing = new ArrayList<>(defaults.keySet());
    missing.removeIf(column -> given.stream().anyMatch(each -> SqlNames.same(each, column)));
    if (missing.isEmpty()) {
      return;
    }
    String values = missing.stream().map(defaults::get).collect(Collectors.joining(", "));
    String extended =
        rows == null ? "VALUES (" + values + ")" : withValues(rows, source, given, values);
    if (listed.isEmpty()) {
      missing.addAll(0, given);
      text.replace(source, "(" + names(missing) + ") " + extended);
    } else {
      text.replace(source, extended);
      text.replace(endOfList(source), ", " + names(missing) + ")");
    }
  }

  /** Without a list, the values go to the first columns. */
  private List<String> impliedColumns(QueryTree rows) {
    List<QueryTree.Output> outputs = rows == null ? List.of() : rows.selects().get(0).outputs();
    boolean hasStar =
        outputs.stream().anyMatch(each -> each.expression().form() == Expression.Form.STAR);
    return table.insertable().stream()
        .limit(hasStar ? Integer.MAX_VALUE : outputs.size())
        .map(CatalogTable.Column::name)
        .toList();
  }

  /** A subquery would keep literals and parameters from taking their columns' types. */
  private String withValues(QueryTree rows, Span source, List<String> given, String values) {
    QueryTree.Select first = rows.selects().get(0);
    boolean isOneSelect =
        rows.selects().size() == 1
            && !first.distinct()
            && first.groupBy().isEmpty()
            && Words.of(first.span().in(sql)).are(0, "SELECT");
    if (!isOneSelect && !rows.selects().stream().allMatch(QueryTree.Select::isValues)) {
      return "SELECT *, %s FROM (%s) AS lockstep_rows (%s) WHERE TRUE"
          .formatted(values, text.current(source), names(given));
    }
    for (QueryTree.Select row : rows.selects()) {
      Span last = row.outputs().get(row.outputs().size() - 1).span();
      text.replace(last, text.current(last) + ", " + values);
    }
    return text.current(source);
  }

  private Span endOfList(Span source) {
    Words words = Words.of(sql);
    int at = source.firstToken(words.tokens()) - 1;
    while (!words.isSymbol(at, ')')) {
      at--;
    }
    SqlToken token = words.tokens().get(at);
    return new Span(token.start(), token.end());
  }

  private static String names(List<String> columns) {
    return columns.stream().map(SqlNames::quoted).collect(Collectors.joining(", "));
  }
}
