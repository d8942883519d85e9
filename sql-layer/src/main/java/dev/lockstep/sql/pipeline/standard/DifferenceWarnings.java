package dev.lockstep.sql.pipeline.standard;

import dev.lockstep.sql.bind.tree.BoundStatement;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.syntax.Detail;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.QueryTree.Join;
import dev.lockstep.sql.syntax.QueryTree.Output;
import dev.lockstep.sql.syntax.QueryTree.Select;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.SqlType;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Warns a client that expects PostgreSQL's answers of the forms for which it may get others. Each
 * has a row in {@code DIFFERENCES.md}, and no warning is given for the remedy in that row.
 */
final class DifferenceWarnings extends TreeWalker<RuntimeException> {
  private final ExpressionDifferences expressions;
  private final Set<String> warnings = new LinkedHashSet<>();

  /** Whether the walk is inside a call of {@code round} or a cast, which hide the last digits. */
  private boolean isRounded;

  /** The table of an upsert of several rows, while the walk is inside its SET. */
  private @Nullable String upserted;

  private DifferenceWarnings(BoundStatement statement) {
    this.expressions = new ExpressionDifferences(statement);
  }

  static List<String> of(BoundStatement statement) {
    if (statement.site().isStored()) {
      return List.of();
    }
    DifferenceWarnings found = new DifferenceWarnings(statement);
    found.statement(statement.tree());
    return List.copyOf(found.warnings);
  }

  @Override
  public void statement(StatementTree tree) {
    super.statement(tree);
    if (tree instanceof StatementTree.SearchedChange change) {
      checkCommas(change.from());
    } else if (tree instanceof StatementTree.Insert insert && mayHaveSeveralRows(insert.rows())) {
      upserted = insert.target().table();
      insert.upserts().forEach(upsert -> upsert.assignments().forEach(this::assignment));
      upserted = null;
    }
  }

  private static boolean mayHaveSeveralRows(@Nullable QueryTree rows) {
    return rows != null && (rows.selects().size() > 1 || !rows.selects().get(0).from().isEmpty());
  }

  @Override
  public void expression(Expression node) {
    String warning = expressions.warningFor(node);
    if (warning != null) {
      warnings.add(warning);
    }
    if (node.isCallOf("unnest")) {
      node.operands().forEach(this::checkUnnested);
    }
    if (!isRounded && expressions.losesDigits(node)) {
      warnings.add(
          node.name() + " computes with 15 digits, where PostgreSQL has more; round the result");
    }
    boolean outer = isRounded;
    isRounded |= node.isCallOf("round") || isCastToNumber(node);
    super.expression(node);
    isRounded = outer;
  }

  private void checkUnnested(Expression array) {
    if (expressions.isArrayOfIntervals(array)) {
      warnings.add("the elements of an array of intervals are texts, and sort so; cast them");
    }
  }

  private static boolean isCastToNumber(Expression node) {
    if (node.form() != Form.CAST && node.form() != Form.POSTFIX_CAST) {
      return false;
    }
    SqlType target = SqlType.of(ColumnType.of(node.name()));
    return target.is(SqlType.Kind.REAL) || (target.isNumber() && target.scale() >= 0);
  }

  @Override
  protected void select(Select select) {
    checkCommas(select.from());
    if (select.groupBy().stream().anyMatch(key -> key.form() == Form.GROUPING)) {
      checkTotals(select);
    }
    for (Output output : select.outputs()) {
      String alias = output.alias();
      if (alias != null
          && select.from().stream().anyMatch(join -> SqlNames.same(alias, join.name()))
          && select.clauses().stream()
              .anyMatch(clause -> clause.contains(node -> testsAliasForNull(node, alias)))) {
        warnings.add(
            "%1$s IS NULL tests the result %1$s, but the row in PostgreSQL; write %1$s.* IS NULL"
                .formatted(alias));
      }
    }
    super.select(select);
  }

  private boolean testsAliasForNull(Expression node, String alias) {
    boolean testsNull =
        node.detail() instanceof Detail.Is
            ? node.operand(1).form() == Form.NULL
            : node.form() == Form.PREDICATE && node.name().endsWith("NULL");
    return testsNull
        && isName(node.operand(0), alias)
        && expressions.isAliasOfResult(node.operand(0));
  }

  private static boolean isName(Expression node, @Nullable String name) {
    return name != null
        && node.form() == Form.COLUMN
        && node.qualifier() == null
        && SqlNames.same(name, node.name());
  }

  private void checkTotals(Select select) {
    if (Stream.concat(
            select.outputs().stream().map(Output::expression), Stream.ofNullable(select.having()))
        .anyMatch(value -> value.contains(node -> node.query() != null))) {
      warnings.add(
          "in the totals of grouping sets, a subquery may not see the grouped columns as NULL;"
              + " group in a CTE");
    }
    for (int i = 0; i < select.outputs().size(); i++) {
      Output output = select.outputs().get(i);
      String position = String.valueOf(i + 1);
      if (!output.expression().contains(node -> node.form() == Form.COLUMN)
          && select.groupBy().stream()
              .anyMatch(key -> key.form() == Form.GROUPING && names(key, output, position))) {
        warnings.add("a constant does not become NULL in the totals of grouping sets");
      }
    }
  }

  /** Whether a key of GROUP BY, or one of its members, is a result or its alias or position. */
  private static boolean names(Expression key, Output output, String position) {
    return switch (key.form()) {
      case GROUPING, ROW, GROUP ->
          key.operands().stream().anyMatch(member -> names(member, output, position));
      case NUMBER -> key.name().equals(position);
      default ->
          isName(key, output.alias())
              || (key.form() == output.expression().form()
                  && key.name().equals(output.expression().name()));
    };
  }

  /** Finds the joins after a comma that {@code Spellings} could not put in parentheses. */
  private void checkCommas(List<Join> from) {
    if (from.stream()
        .skip(1)
        .dropWhile(join -> !join.words().isEmpty())
        .anyMatch(Join::isRightOuter)) {
      warnings.add(
          "the tables before a comma are joined before a RIGHT or FULL JOIN, unlike in PostgreSQL;"
              + " write parentheses");
    }
  }

  /** Whether an earlier stage has written the entry, as for a common table that writes. */
  private static boolean isGenerated(Join join) {
    return join.alias() != null && join.alias().startsWith("lockstep_");
  }

  @Override
  protected void join(Join join) {
    if (join.source() instanceof QueryTree.Named named) {
      if (!named.arguments().isEmpty()
          && SqlNames.same("json_each", named.name())
          && !isGenerated(join)) {
        warnings.add(ExpressionDifferences.ofSqlitesFunction("json_each"));
      } else if (SqlNames.same("unnest", named.name())) {
        named.arguments().forEach(this::checkUnnested);
      } else if (upserted != null && SqlNames.same(upserted, named.name())) {
        warnings.add(
            "a subquery in the SET of an upsert may see the rows that the statement has changed so"
                + " far; compute the value in the query of the INSERT");
      }
    }
    super.join(join);
  }
}
