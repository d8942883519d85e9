package dev.lockstep.sql.lower.analytical;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.UntranslatableException;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.QueryTree.Output;
import dev.lockstep.sql.syntax.QueryTree.Select;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.StatementTree.Assignment;
import dev.lockstep.sql.syntax.StatementTree.Target;
import dev.lockstep.sql.syntax.StatementTree.Upsert;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.SqlTokens;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Translates DEFAULT in VALUES and SET. A column that is DEFAULT in every row of an INSERT is left
 * out. Elsewhere the column's default expression takes the keyword's place.
 */
public final class DefaultValues {
  private final EditedText text;
  private final Catalog schema;

  private DefaultValues(String sql, Catalog schema) {
    this.text = new EditedText(sql);
    this.schema = schema;
  }

  static String replace(ParsedStatement statement, Catalog schema)
      throws UntranslatableException, SQLException {
    DefaultValues defaults = new DefaultValues(statement.sql(), schema);
    for (StatementTree step : statement.steps()) {
      if (step instanceof StatementTree.Update update) {
        defaults.assignments(update.target(), update.assignments());
      } else if (step instanceof StatementTree.Insert insert) {
        defaults.rows(insert);
        for (Upsert upsert : insert.upserts()) {
          defaults.assignments(insert.target(), upsert.assignments());
        }
      }
    }
    return defaults.text.current();
  }

  private void assignments(Target target, List<Assignment> assignments)
      throws UntranslatableException, SQLException {
    for (Assignment assignment : assignments) {
      Expression value = assignment.value();
      List<Expression> values = value.form() == Form.ROW ? value.operands() : List.of(value);
      if (values.stream().anyMatch(DefaultValues::isDefault)) {
        substitute(values, columns(target, assignment.columns()));
      }
    }
  }

  private void rows(StatementTree.Insert insert) throws UntranslatableException, SQLException {
    if (insert.rows() == null || !insert.rows().selects().stream().allMatch(Select::isValues)) {
      return;
    }
    List<List<Expression>> rows =
        insert.rows().selects().stream()
            .map(row -> row.outputs().stream().map(Output::expression).toList())
            .toList();
    if (rows.stream().flatMap(List::stream).noneMatch(DefaultValues::isDefault)) {
      return;
    }
    List<CatalogTable.Column> columns = columns(insert.target(), insert.columns());
    for (List<Expression> row : rows) {
      substitute(row, columns);
    }
    List<Integer> kept =
        IntStream.range(0, columns.size())
            .filter(i -> !rows.stream().allMatch(row -> isDefault(row.get(i))))
            .boxed()
            .toList();
    if (kept.isEmpty()) {
      return;
    }
    Span head = insert.target().span();
    String names =
        kept.stream().map(i -> Words.name(columns.get(i).name())).collect(Collectors.joining(", "));
    text.replace(
        new Span(head.start(), insert.source().start()), text.original(head) + " (" + names + ") ");
    for (List<Expression> row : rows) {
      text.replace(
          row.get(0).span().through(row.get(row.size() - 1).span()),
          kept.stream()
              .map(i -> text.current(row.get(i).span()))
              .collect(Collectors.joining(", ")));
    }
  }

  private void substitute(List<Expression> values, List<CatalogTable.Column> columns)
      throws InvalidStatementException {
    if (values.size() != columns.size()) {
      throw new InvalidStatementException(
          SqlState.SYNTAX_ERROR.code(),
          values.size() + " values were supplied for " + columns.size() + " columns");
    }
    for (int i = 0; i < values.size(); i++) {
      if (isDefault(values.get(i))) {
        text.replace(values.get(i).span(), expressionOf(columns.get(i)));
      }
    }
  }

  /** Returns the SQL for a column's default, in its stored form. */
  public static String expressionOf(CatalogTable.Column column) {
    String declared = column.defaultText();
    if (declared == null || column.rowid()) {
      return "NULL";
    }
    List<SqlToken> tokens = SqlTokens.of(declared);
    if (tokens.size() > 1) {
      return "(" + declared.substring(0, tokens.get(tokens.size() - 1).end()) + ")";
    }
    // SQLite reads a name after DEFAULT as a string.
    String token = declared.substring(tokens.get(0).start(), tokens.get(0).end());
    return tokens.get(0).isName()
            && !token.matches("(?i)NULL|TRUE|FALSE|CURRENT_(DATE|TIME|TIMESTAMP)")
        ? Words.string(tokens.get(0).unquoted(declared))
        : token;
  }

  private static boolean isDefault(Expression value) {
    return value.ungrouped().form() == Form.KEYWORD;
  }

  /** Returns the named columns, or all that can be written if no names are given. */
  private List<CatalogTable.Column> columns(Target target, List<String> names)
      throws UntranslatableException, SQLException {
    List<CatalogTable.Column> all = schema.columnsOf(target.table());
    if (all.isEmpty()) {
      throw new InvalidStatementException(
          SqlState.UNDEFINED_TABLE.code(), "no such table: " + target.table());
    } else if (names.isEmpty()) {
      return all.stream().filter(column -> !column.generated() && !column.hidden()).toList();
    }
    List<CatalogTable.Column> chosen = new ArrayList<>();
    for (String name : names) {
      chosen.add(
          all.stream()
              .filter(column -> SqlNames.same(column.name(), name))
              .findFirst()
              .orElseThrow(() ->
                  new InvalidStatementException(
                      SqlState.UNDEFINED_COLUMN.code(),
                      "table " + target.table() + " has no column named " + name)));
    }
    return chosen;
  }
}
