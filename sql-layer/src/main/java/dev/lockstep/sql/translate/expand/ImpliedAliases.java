package dev.lockstep.sql.translate.expand;

import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.QueryTree.Output;
import dev.lockstep.sql.text.Span;
import dev.lockstep.sql.text.SqlNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Gives a result without an alias the name that PostgreSQL implies, such as {@code count} for
 * {@code count(*)}, if the statement uses that name. Other results keep their text as their label.
 */
final class ImpliedAliases extends FormExpander {
  /** The queries of common tables and derived tables. */
  private final List<QueryTree> sources = new ArrayList<>();

  private final List<QueryTree> sorted = new ArrayList<>();

  /** For each column name in lower case, the span from its first use to its last. */
  private final Map<String, Span> uses = new HashMap<>();

  ImpliedAliases(ParsedStatement statement) {
    super(statement);
  }

  @Override
  String expand() throws StatementException {
    statement(statement.tree());
    // An inner result ends first, and must be edited first.
    Set<Output> used = new TreeSet<>(Comparator.comparingInt(output -> output.span().end()));
    for (QueryTree query : sources) {
      unnamed(query).filter(output -> isUsedOutside(query, output)).forEach(used::add);
    }
    for (QueryTree query : sorted) {
      unnamed(query).filter(output -> isSortKey(query, output)).forEach(used::add);
    }
    for (Output output : used) {
      if (!uses.containsKey(SqlNames.lower(text.original(output.span())))) {
        append(output.span(), " AS " + SqlNames.quoted(impliedName(output.expression())));
      }
    }
    return text.current();
  }

  @Override
  public void query(QueryTree query) throws StatementException {
    super.query(query);
    if (!query.orderBy().isEmpty()) {
      sorted.add(query);
    }
  }

  @Override
  protected void commonTable(QueryTree.CommonTable table) throws StatementException {
    super.commonTable(table);
    if (table.columns().isEmpty()) {
      sources.add(table.query());
    } else {
      completeColumnList(table);
    }
  }

  /** PostgreSQL lets a common table list only its first columns. The others keep their names. */
  private void completeColumnList(QueryTree.CommonTable table) throws StatementException {
    QueryTree.Select first = table.query().selects().get(0);
    List<String> missing =
        first.outputs().stream()
            .skip(table.columns().size())
            .map(ImpliedAliases::resultName)
            .toList();
    if (!first.isValues() && !missing.isEmpty() && missing.stream().allMatch(Objects::nonNull)) {
      int closing = statement.sql().lastIndexOf(')', table.query().span().start());
      replace(new Span(closing, closing + 1), ", " + names(missing) + ")");
    }
  }

  @Override
  protected void join(QueryTree.Join join) throws StatementException {
    super.join(join);
    join.using().forEach(column -> noteUse(column, join.span()));
    if (join.source() instanceof QueryTree.Derived derived && join.columns().isEmpty()) {
      sources.add(derived.query());
    }
  }

  @Override
  public void expression(Expression node) throws StatementException {
    super.expression(node);
    if (node.form() == Form.COLUMN) {
      noteUse(node.name(), node.span());
    }
  }

  private void noteUse(String column, Span span) {
    uses.merge(
        SqlNames.lower(column),
        span,
        (a, b) -> new Span(Math.min(a.start(), b.start()), Math.max(a.end(), b.end())));
  }

  private boolean isUsedOutside(QueryTree query, Output output) {
    Span use = uses.get(SqlNames.lower(impliedName(output.expression())));
    return use != null && (use.start() < query.span().start() || use.end() > query.span().end());
  }

  private static boolean isSortKey(QueryTree query, Output output) {
    Expression value = output.expression();
    // In SELECT date(date) … ORDER BY date, the key remains the table's column.
    return value.form() == Form.CALL
        && !value.contains(node -> node.isWord(value.name()))
        && query.orderBy().stream()
            .anyMatch(key -> key.operand(0).isWord(value.name()));
  }

  /** Returns the results without a name of their own whose implied name no other result has. */
  private static Stream<Output> unnamed(QueryTree query) {
    QueryTree.Select first = query.selects().get(0);
    List<Output> outputs = first.isValues() ? List.of() : first.outputs();
    return outputs.stream()
        .filter(output -> labelOf(output) == null && impliedName(output.expression()) != null)
        .filter(output -> outputs.stream().filter(other -> mayClash(output, other)).count() == 1);
  }

  private static boolean mayClash(Output output, Output other) {
    return other.expression().form() == Form.STAR
        ? output.expression().form() != Form.CALL
        : SqlNames.same(impliedName(output.expression()), resultName(other));
  }

  private static String resultName(Output output) {
    return output.alias() == null ? impliedName(output.expression()) : output.alias();
  }

  /** Returns the name that PostgreSQL takes from a function or column, or null. */
  private static String impliedName(Expression value) {
    return switch (value.form()) {
      case CALL, COLUMN -> value.name();
      case CAST, POSTFIX_CAST, GROUP, SUBSCRIPT -> impliedName(value.operand(0));
      case SUBQUERY -> resultName(value.query().selects().get(0).outputs().get(0));
      default -> null;
    };
  }
}
