package dev.lockstep.sql.bind;

import dev.lockstep.sql.bind.tree.Results;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.PostgresLabels;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.QueryTree.Output;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives a result without an alias the name that PostgreSQL implies, such as {@code count} for
 * {@code count(*)}, if the statement uses that name. Under PostgreSQL's dialect, the columns of
 * views and subqueries always get it. Other results keep their text as their label in SQLite.
 */
final class ImpliedNames extends TreeWalker<RuntimeException> {
  /** The queries of common tables and derived tables. */
  private final List<QueryTree> sources = new ArrayList<>();

  private final List<QueryTree> sorted = new ArrayList<>();

  /** For each column name in lower case, the span from its first use to its last. */
  private final Map<String, Span> uses = new HashMap<>();

  private ImpliedNames() {}

  /** Returns the names by the spans of their results. */
  static Map<Span, String> in(ParsedStatement statement) {
    ImpliedNames found = new ImpliedNames();
    Map<Span, String> names = found.usedNames(statement);
    if (statement.tree() instanceof Definition.CreateView view && view.columns().isEmpty()) {
      found.sources.add(view.query());
    }
    found.sources.forEach(query -> addUniqueLabels(query.selects().get(0), names));
    return names;
  }

  /** Like {@link #in}, but only the names to which the statement itself refers. */
  static Map<Span, String> usedIn(ParsedStatement statement) {
    return new ImpliedNames().usedNames(statement);
  }

  private Map<Span, String> usedNames(ParsedStatement statement) {
    statement(statement.tree());
    List<Output> used = new ArrayList<>();
    for (QueryTree query : sources) {
      unnamed(query).filter(output -> isUsedOutside(query, output)).forEach(used::add);
    }
    for (QueryTree query : sorted) {
      unnamed(query).filter(output -> isSortKey(query, output)).forEach(used::add);
    }
    Map<Span, String> names = new HashMap<>();
    for (Output output : used) {
      if (!uses.containsKey(SqlNames.lower(output.span().in(statement.sql())))) {
        names.put(output.span(), of(output));
      }
    }
    return names;
  }

  /** SQLite would take the first of two columns with one name, so those keep their texts. */
  private static void addUniqueLabels(QueryTree.Select select, Map<Span, String> names) {
    Map<String, List<Output>> byLabel = new HashMap<>();
    boolean hasStar = false;
    for (Output output : select.isValues() ? List.<Output>of() : select.outputs()) {
      if (output.expression().form() == Form.STAR) {
        hasStar = true;
      } else {
        byLabel
            .computeIfAbsent(SqlNames.lower(PostgresLabels.of(output)), label -> new ArrayList<>())
            .add(output);
      }
    }
    for (List<Output> outputs : byLabel.values()) {
      Output output = outputs.get(0);
      String label = PostgresLabels.of(output);
      boolean namesColumn =
          output
              .expression()
              .contains(node -> node.form() == Form.COLUMN && node.name().equals(label));
      if (outputs.size() == 1
          && output.alias() == null
          && output.expression().form() != Form.COLUMN
          && !(hasStar && namesColumn)) {
        names.put(output.span(), label);
      }
    }
  }

  /**
   * Returns the index of the only result that a key names although it has another label, as {@code
   * sold} names {@code sold::date}. Returns -1 if there is none.
   */
  static int indexOf(Expression key, Results results) {
    if (key.form() != Form.COLUMN
        || key.qualifier() != null
        || results.relation().column(key.name()) != null) {
      return -1;
    }
    List<Results.Item> named =
        results.items().stream()
            .filter(item -> !item.label().isEmpty() && SqlNames.same(key.name(), of(item.tree())))
            .toList();
    return named.size() == 1 ? results.values().indexOf(named.get(0).values().get(0)) : -1;
  }

  /** Returns a result's alias, or the name that PostgreSQL takes from a function or column. */
  static @Nullable String of(Output output) {
    return output.alias() == null ? of(output.expression()) : output.alias();
  }

  private static @Nullable String of(Expression value) {
    return switch (value.form()) {
      case CALL, COLUMN -> value.name();
      case CAST, POSTFIX_CAST, GROUP, SUBSCRIPT -> of(value.operand(0));
      case SUBQUERY -> of(value.query().selects().get(0).outputs().get(0));
      default -> null;
    };
  }

  @Override
  public void query(QueryTree query) {
    super.query(query);
    if (!query.orderBy().isEmpty()) {
      sorted.add(query);
    }
  }

  @Override
  protected void commonTable(QueryTree.CommonTable table) {
    super.commonTable(table);
    if (table.columns().isEmpty()) {
      sources.add(table.query());
    }
  }

  @Override
  protected void join(QueryTree.Join join) {
    super.join(join);
    join.using().forEach(column -> noteUse(column, join.span()));
    if (join.source() instanceof QueryTree.Derived derived && join.columns().isEmpty()) {
      sources.add(derived.query());
    }
  }

  @Override
  public void expression(Expression node) {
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
    Span use = uses.get(SqlNames.lower(Objects.requireNonNull(of(output))));
    return use != null && (use.start() < query.span().start() || use.end() > query.span().end());
  }

  private static boolean isSortKey(QueryTree query, Output output) {
    Expression value = output.expression();
    // SELECT date(date) … ORDER BY date keeps its label.
    return value.form() == Form.CALL
        && !value.contains(node -> node.isWord(value.name()))
        && query.orderBy().stream().anyMatch(key -> key.operand(0).isWord(value.name()));
  }

  /** Returns the results without a name of their own whose implied name no other result has. */
  private static Stream<Output> unnamed(QueryTree query) {
    QueryTree.Select first = query.selects().get(0);
    List<Output> outputs = first.isValues() ? List.of() : first.outputs();
    return outputs.stream()
        .filter(output -> output.alias() == null && output.expression().form() != Form.COLUMN)
        .filter(output -> of(output) != null)
        .filter(output -> outputs.stream().filter(other -> mayClash(output, other)).count() == 1);
  }

  private static boolean mayClash(Output output, Output other) {
    return other.expression().form() == Form.STAR
        ? output.expression().form() != Form.CALL
        : SqlNames.same(of(output), of(other));
  }
}
