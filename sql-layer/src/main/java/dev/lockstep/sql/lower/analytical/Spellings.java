package dev.lockstep.sql.lower.analytical;

import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.UntranslatableException;
import dev.lockstep.sql.syntax.Detail;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.QueryTree.Connector;
import dev.lockstep.sql.syntax.QueryTree.Output;
import dev.lockstep.sql.syntax.QueryTree.Select;
import dev.lockstep.sql.syntax.StatementTree.Assignment;
import dev.lockstep.sql.syntax.StatementTree.Target;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Respells what SQLite can do but writes otherwise: the synonyms that the parser has noted, queries
 * in parentheses, the precedence of INTERSECT, and the like.
 */
final class Spellings extends TreeWalker<UntranslatableException> {
  /** Bounds the time of nested edits, each of which copies the text of those inside it. */
  private static final long COPIED_CHARACTERS_MAX = 64L << 20;

  private final String sql;
  private final EditedText text;
  private final boolean isStandard;
  private @Nullable Target target;
  private long copiedCharacters;

  /** Whether the walk is inside an expression, where no label of a subquery can be seen. */
  private boolean inExpression;

  private Spellings(String sql, boolean isStandard) {
    this.isStandard = isStandard;
    this.sql = sql;
    this.text = new EditedText(sql);
  }

  static String respell(ParsedStatement statement, boolean isStandard)
      throws UntranslatableException {
    Spellings spellings = new Spellings(statement.sql(), isStandard);
    statement.synonyms().forEach(spellings.text::replace);
    spellings.statement(statement.tree());
    return spellings.text.current();
  }

  @Override
  protected void target(Target changed) throws UntranslatableException {
    target = changed;
    super.target(changed);
  }

  @Override
  protected void assignment(Assignment assignment) throws UntranslatableException {
    String table = assignment.qualifier();
    Target changed = Objects.requireNonNull(target);
    if (table != null
        && !SqlNames.same(table, changed.alias())
        && !SqlNames.same(table, changed.table())) {
      throw new InvalidStatementException(
          SqlState.UNDEFINED_COLUMN.code(),
          "no such column: " + table + "." + assignment.columns().get(0));
    }
    super.assignment(assignment);
  }

  @Override
  public void expression(Expression node) throws UntranslatableException {
    if (node.detail() instanceof Detail.Call call && call.ignoresNulls()) {
      throw new UntranslatableException("IGNORE NULLS");
    }
    boolean outer = inExpression;
    inExpression = true;
    super.expression(node);
    inExpression = outer;
  }

  @Override
  protected void output(Output output) throws UntranslatableException {
    super.output(output);
    if (!inExpression) {
      KeptLabels.keep(output, text, isStandard);
    }
  }

  @Override
  protected void select(Select select) throws UntranslatableException {
    if (select.isValues()) {
      row(select);
      return;
    }
    super.select(select);
    if (isStandard) {
      groupRightJoins(select.from());
    }
    for (Expression key : select.groupBy()) {
      if (key.form() == Form.ROW
          && sql.charAt(key.span().start()) == '('
          && !key.operands().isEmpty()) {
        // SQLite would take the keys of GROUP BY (a, b) for a row value.
        dropParentheses(key.span());
      }
    }
  }

  /**
   * Encloses the joins between two commas if one is RIGHT or FULL. SQLite would first join the
   * tables before the comma. In parentheses, a lateral source could no longer read those tables.
   */
  private void groupRightJoins(List<QueryTree.Join> from) throws UntranslatableException {
    int end = from.size();
    for (int start = end - 1; start > 0; start--) {
      if (from.get(start).words().isEmpty()) {
        List<QueryTree.Join> group = from.subList(start, end);
        if (group.stream().anyMatch(QueryTree.Join::isRightOuter)
            && group.stream().noneMatch(Spellings::mayBeLateral)) {
          enclose("(", from.get(start).span().through(from.get(end - 1).span()));
        }
        end = start;
      }
    }
  }

  private static boolean mayBeLateral(QueryTree.Join join) {
    return join.words().contains("APPLY")
        || (join.source() instanceof QueryTree.Derived derived && derived.lateral())
        || (join.source() instanceof QueryTree.Named named && !named.arguments().isEmpty());
  }

  /** SQLite needs parentheses around the joins between another JOIN and its condition. */
  @Override
  protected void join(QueryTree.Join join) throws UntranslatableException {
    super.join(join);
    if (join.source() instanceof QueryTree.Nested nested) {
      Span first = nested.joins().get(0).span();
      if (first.start() == join.span().start()) {
        enclose("(", first.through(nested.joins().get(nested.joins().size() - 1).span()));
      }
    }
  }

  private void row(Select row) throws UntranslatableException {
    for (Output value : row.outputs()) {
      expression(value.expression());
      if (value.span().end() == row.span().end()) {
        enclose("(", value.span());
      }
    }
  }

  @Override
  public void query(QueryTree query) throws UntranslatableException {
    super.query(query);
    for (Select term : query.selects()) {
      if (!term.isValues() && sql.charAt(term.span().start()) == '(') {
        QueryTree inner = ((QueryTree.Derived) term.from().get(0).source()).query();
        if (needsParentheses(inner, query)) {
          text.replace(firstCharacter(term.span()), "SELECT * FROM (");
        } else {
          dropParentheses(term.span());
        }
      }
    }
    groupIntersections(query);
  }

  /** Whether the clauses of a query in parentheses would mix with those of the query around it. */
  private boolean needsParentheses(QueryTree inner, QueryTree outer) {
    if (outer.span().equals(outer.selects().get(0).span())) {
      return false;
    }
    Select first = inner.selects().get(0);
    if (sql.charAt(first.span().start()) == '(' && first.span().equals(inner.span())) {
      return needsParentheses(((QueryTree.Derived) first.from().get(0).source()).query(), outer);
    }
    return first.isValues() || !first.span().equals(inner.span());
  }

  /**
   * Makes a subquery of each INTERSECT after a UNION or EXCEPT, since SQLite goes left to right.
   */
  private void groupIntersections(QueryTree query) throws UntranslatableException {
    List<Connector> connectors = query.connectors();
    int first = 0;
    boolean intersects = false;
    for (int last = 0; last <= connectors.size(); last++) {
      Connector next = last < connectors.size() ? connectors.get(last) : Connector.UNION;
      if (next == Connector.INTERSECT || next == Connector.INTERSECT_ALL) {
        intersects = true;
      } else if (next != Connector.NEXT_ROW) {
        if (intersects && first > 0) {
          enclose(
              "SELECT * FROM (",
              query.selects().get(first).span().through(query.selects().get(last).span()));
        }
        first = last + 1;
        intersects = false;
      }
    }
  }

  private void enclose(String opening, Span span) throws UntranslatableException {
    copiedCharacters += span.end() - span.start();
    if (copiedCharacters > COPIED_CHARACTERS_MAX) {
      throw new InvalidStatementException(
          SqlState.STATEMENT_TOO_COMPLEX.code(), "the statement is nested too deeply");
    }
    text.replace(span, opening + text.current(span) + ")");
  }

  private void dropParentheses(Span span) {
    text.replace(firstCharacter(span), " ");
    text.replace(new Span(span.end() - 1, span.end()), " ");
  }

  private static Span firstCharacter(Span span) {
    return new Span(span.start(), span.start() + 1);
  }
}
