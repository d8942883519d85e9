package dev.lockstep.importer.meaning;

import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.FoldedStatement;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.ClientTokens;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.Words;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** Finds the words of a statement that name tables, columns and the like, and have no quotes. */
public final class NameTokens extends TreeWalker<RuntimeException> {
  /** The words that are parsed as columns or their tables, and would be other ones in quotes. */
  private static final Pattern BUILT_IN =
      Pattern.compile(
          "(?i)true|false|new|old|excluded|rowid|_rowid_|value|user|session_user|current_\\w+"
              + "|localtime|localtimestamp");

  private final Words words;

  /** Where the functions, types and built-in words begin, which are folded too. */
  private final Set<Integer> others = new HashSet<>();

  /** Where the references to columns end. */
  private final Set<Integer> columns = new HashSet<>();

  private NameTokens(Words words) {
    this.words = words;
  }

  /** Returns the statement with quotes around the names that have capitals. */
  static String quoteCapitals(String sql) {
    UnaryOperator<String> ifCapitals = name -> name.equals(SqlNames.lower(name)) ? null : name;
    return quote(sql, ifCapitals, ifCapitals);
  }

  /**
   * Returns the statement with quotes around some names.
   *
   * @param ofColumn gives the name to write in quotes for a column in an expression, or null to
   *     leave it
   * @param ofOther does so for any other name
   */
  public static String quote(
      String sql, UnaryOperator<String> ofColumn, UnaryOperator<String> ofOther) {
    Words words = new Words(sql, ClientTokens.of(sql));
    StatementTree tree = SqliteMeaning.parse(sql);
    // The parser folds exactly the names, so they are the words that do not stay in upper case.
    String upper = SqlNames.upper(sql);
    String folded = FoldedStatement.of(upper).sql();
    if (tree == null || !SqlNames.same(folded, sql)) {
      return sql;
    }
    NameTokens names = new NameTokens(words);
    names.statement(tree);
    return words.replaceEach(i -> {
      SqlToken token = words.tokens().get(i);
      boolean isName =
          !upper.regionMatches(token.start(), folded, token.start(), token.end() - token.start())
              && !names.others.contains(token.start())
              && !(i > 0 && words.isOneOf(i - 1, "COLLATE", "USING"));
      UnaryOperator<String> spelling = names.columns.contains(token.end()) ? ofColumn : ofOther;
      String name = isName ? spelling.apply(words.unquoted(i)) : null;
      return name == null ? null : SqlNames.quoted(name);
    });
  }

  @Override
  public void expression(Expression node) {
    super.expression(node);
    Span span = node.span();
    switch (node.form()) {
      case COLUMN, STAR -> {
        columns.add(span.end());
        if (BUILT_IN.matcher(node.qualifier() == null ? node.name() : node.qualifier()).matches()) {
          others.add(span.start());
        }
      }
      case CALL -> skipFunction(span.firstToken(words.tokens()));
      case SUBQUERY, EXISTS, WINDOW, NEXT_VALUE -> {}
      default -> skipOwnWords(node);
    }
  }

  /**
   * Skips what stands around the operands, such as the type of a cast or the unit of an interval.
   */
  private void skipOwnWords(Expression node) {
    Words.Range range = words.range(node.span());
    List<Expression> operands = node.operands();
    if (operands.isEmpty() || operands.getFirst().span().start() > node.span().start()) {
      others.add(node.span().start());
    }
    if (node.query() == null) {
      int first = operands.isEmpty() ? range.begin() : words.range(operands.getLast().span()).end();
      for (int i = first; i < range.end(); i++) {
        others.add(words.tokens().get(i).start());
      }
    }
  }

  @Override
  protected void join(QueryTree.Join join) {
    super.join(join);
    if (join.source() instanceof QueryTree.Named named) {
      skipFunction(named.span().firstToken(words.tokens()));
    }
  }

  private void skipFunction(int first) {
    int end = words.afterName(first);
    if (end > first && words.isSymbol(end, '(')) {
      others.add(words.tokens().get(end - 1).start());
    }
  }
}
