package dev.lockstep.importer.meaning;

import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.FoldedStatement;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.ClientTokens;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.Words;
import java.util.HashSet;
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

  /**
   * Where the functions, the types of literals and the built-in words begin, which are folded too.
   */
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
    if (node.form() == Expression.Form.COLUMN) {
      columns.add(node.span().end());
    } else if (node.form() == Expression.Form.INTERVAL) {
      // Its units follow the operand.
      for (int i = node.operand(0).span().endToken(words.tokens());
          i < node.span().endToken(words.tokens());
          i++) {
        others.add(words.tokens().get(i).start());
      }
    }
    int start = node.span().start();
    boolean beginsWithName =
        switch (node.form()) {
          case COLUMN, STAR ->
              !BUILT_IN
                  .matcher(node.qualifier() == null ? node.name() : node.qualifier())
                  .matches();
          default -> !node.operands().isEmpty() && node.operand(0).span().start() == start;
        };
    if (node.form() == Expression.Form.CALL) {
      skipFunction(node.span().firstToken(words.tokens()));
    } else if (!beginsWithName) {
      others.add(start);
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
