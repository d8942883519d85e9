package dev.lockstep.sql.translate.expand;

import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.function.FunctionCalls;
import dev.lockstep.sql.syntax.Alteration;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.Precedence;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.text.Span;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.Words;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Replaces the expressions and limits that SQLite lacks or would group otherwise, from the leaves
 * up, in any kind of statement. The rest of the text stays as it was written.
 */
public final class Expander extends TreeWalker<StatementException> {
  /**
   * Bounds the recursion of all later stages. A chain such as {@code a + b + c} is as high as it is
   * long.
   */
  private static final int HEIGHT_MAX = 2_500;

  /** Bounds the time of an expansion: each level copies the text of those below it. */
  private static final int COPIED_CHARS_MAX = 16 << 20;

  /**
   * Calls of these functions keep their operands in place. They label a column with their
   * expansion, as {@link StandardSyntax} does.
   */
  private static final Set<String> RENAMED =
      Set.of("extract", "greatest", "least", "date_trunc", "date_part", "trunc", "truncate");

  /** These label a column in the same way, unless they have a parameter, which they repeat. */
  private static final Set<String> CLOCKS = Set.of("now", "current_timestamp", "localtimestamp");

  private final EditedText text;

  /**
   * The text that labels result columns. It lacks templates, added parentheses and parameter
   * numbers.
   */
  private final EditedText labels;

  /** The queries whose labels nobody sees. */
  private final Set<Span> unlabelled = new HashSet<>();

  private final TypedOperators operators;
  private final boolean numbersParameters;
  private final boolean portable;
  private boolean movesParameter;
  private int parameters;
  private int height;
  private long copiedChars;

  private Expander(ParsedStatement statement, boolean numbersParameters) throws StatementException {
    StatementTree tree = statement.tree().explained();
    this.text = new EditedText(statement.sql());
    this.labels = new EditedText(statement.sql());
    this.operators = new TypedOperators(text);
    this.numbersParameters = numbersParameters;
    this.portable =
        tree instanceof Definition
            && !(tree instanceof Definition.CreateTrigger
                || tree instanceof Definition.CreateTableAs);
    statement(tree);
  }

  /**
   * Returns the expanded text. Its parameters have the same numbers, and its columns the same
   * labels.
   */
  public static String expand(ParsedStatement statement) throws StatementException {
    try {
      Expander expander = new Expander(statement, false);
      return (expander.movesParameter ? new Expander(statement, true) : expander).text.current();
    } catch (StackOverflowError e) {
      // An application's thread may have too little stack for the permitted height.
      throw Refusal.tooDeep();
    }
  }

  @Override
  public void statement(StatementTree tree) throws StatementException {
    if (tree instanceof StatementTree.Insert insert && insert.rows() != null) {
      unlabelled.add(insert.rows().span());
    }
    super.statement(tree);
    if (tree instanceof StatementTree.Insert insert) {
      keepLabels(insert.returning());
    } else if (tree instanceof StatementTree.SearchedChange change) {
      keepLabels(change.returning());
      limit(change.limit());
    } else if (tree instanceof StatementTree.Merge merge) {
      keepLabels(merge.returning());
    }
  }

  @Override
  public void query(QueryTree query) throws StatementException {
    super.query(query);
    limit(query.limit());
    if (!query.selects().get(0).isValues() && !unlabelled.contains(query.span())) {
      keepLabels(query.selects().get(0).outputs());
    }
  }

  @Override
  public void expression(Expression node) throws StatementException {
    if (++height > HEIGHT_MAX) {
      throw Refusal.tooDeep();
    }
    int parametersBefore = parameters;
    if (node.query() != null) {
      unlabelled.add(node.query().span());
    }
    super.expression(node);
    keepGrouping(node);
    if (node.form() == Form.PARAMETER) {
      parameters++;
      replace(node.span(), numbersParameters ? "?" + node.name() : null);
    } else if (replace(node.span(), operators.expand(node))) {
      movesParameter |= parameters > parametersBefore;
    } else if (replace(node.span(), expansion(node, text))) {
      if (node.form() != Form.CALL
          || RENAMED.contains(node.name())
          || (CLOCKS.contains(node.name()) && parameters == parametersBefore)) {
        labels.replace(node.span(), expansion(node, labels));
      } else {
        movesParameter |= parameters > parametersBefore;
      }
    }
    height--;
  }

  @Override
  protected void constraint(Constraint constraint) throws StatementException {
    super.constraint(constraint);
    if (constraint.rule() instanceof Constraint.Default given) {
      columnDefault(given.value());
    }
  }

  @Override
  protected void alteration(Alteration action) throws StatementException {
    super.alteration(action);
    if (action instanceof Alteration.SetDefault set && set.value() != null) {
      columnDefault(set.value());
    }
  }

  private String expansion(Expression node, EditedText operands) throws StatementException {
    return node.form() == Form.CALL
        ? FunctionCalls.expand(node, operands, portable)
        : StandardSyntax.of(node, operands);
  }

  private void keepGrouping(Expression operator) throws StatementException {
    for (int i = 0; i < operator.operands().size(); i++) {
      if (Precedence.needsParentheses(operator, i)) {
        parenthesize(operator.operand(i));
      }
    }
  }

  /** Adds the parentheses that SQLite requires around a computed default. */
  private void columnDefault(Expression value) throws StatementException {
    String sql = text.current(value.span());
    if (StandardSyntax.isWord(value, "LOCALTIMESTAMP")) {
      replace(value.span(), "CURRENT_TIMESTAMP");
    } else if (value.form() != Form.GROUP
        && !sql.equals(text.original(value.span()))
        && Words.of(sql).size() > 1) {
      parenthesize(value);
    }
  }

  private void parenthesize(Expression node) throws StatementException {
    replace(node.span(), "(" + text.current(node.span()) + ")");
  }

  private void limit(QueryTree.Limit limit) throws StatementException {
    if (limit.standardSpelling() == null || limit.withTies()) {
      return;
    }
    for (Expression rows : limit.expressions()) {
      if (rows.form() == Form.NUMBER && rows.name().startsWith("-")) {
        throw Refusal.of(SqlState.INVALID_PARAMETER_VALUE, "a number of rows cannot be negative")
            .at(rows.span());
      }
    }
    String count = limit.count() == null ? "-1" : text.current(limit.count().span());
    String offset = limit.offset() == null ? "" : " OFFSET " + text.current(limit.offset().span());
    // FETCH FIRST ROW ONLY has no text for its count.
    replace(limit.standardSpelling(), "LIMIT " + (count.isEmpty() ? "1" : count) + offset);
    movesParameter |= parameters > 1 && limit.expressions().size() == 2;
  }

  private void keepLabels(List<QueryTree.Output> outputs) throws StatementException {
    for (QueryTree.Output output : outputs) {
      if (copiedChars > 0 && output.alias() == null && output.expression().form() != Form.STAR) {
        String sql = text.current(output.span());
        String label = labels.current(output.span());
        replace(
            output.span(),
            sql.equals(label) ? null : sql + " AS " + SqlNames.quoted(StandardSyntax.label(label)));
      }
    }
  }

  /** Replaces a span unless the new text is null, and returns whether it did. */
  private boolean replace(Span span, String sql) throws StatementException {
    if (sql == null) {
      return false;
    }
    copiedChars += sql.length();
    if (copiedChars > COPIED_CHARS_MAX) {
      throw Refusal.tooDeep();
    }
    text.replace(span, sql);
    return true;
  }
}
