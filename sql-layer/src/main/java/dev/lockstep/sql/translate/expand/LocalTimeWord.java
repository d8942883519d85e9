package dev.lockstep.sql.translate.expand;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.SqlToken;
import dev.lockstep.sql.text.SqlTokens;
import java.sql.SQLException;

/** Expands LOCALTIME. SQLite does not reserve the word, so it may also be the name of a column. */
public final class LocalTimeWord extends TreeWalker<RuntimeException> {
  private static final String WORD = "LOCALTIME";

  private final EditedText text;
  private int uses;

  private LocalTimeWord(ParsedStatement statement) {
    text = new EditedText(statement.sql());
    statement(statement.tree());
  }

  /** Replaces the word, unless the statement or one of its tables has a column of that name. */
  public static String expand(ParsedStatement statement, Catalog catalog) throws SQLException {
    LocalTimeWord word = new LocalTimeWord(statement);
    return word.uses == 0 || word.mayBeColumn(statement.sql(), catalog)
        ? statement.sql()
        : word.text.current();
  }

  @Override
  public void expression(Expression node) {
    if (StandardSyntax.isWord(node, WORD)) {
      uses++;
      text.replace(node.span(), "CURRENT_TIME");
    }
    super.expression(node);
  }

  @Override
  public void query(QueryTree query) {
    super.query(query);
    QueryTree.Select first = query.selects().get(0);
    for (QueryTree.Output output : first.outputs()) {
      if (uses > 0
          && !first.isValues()
          && output.alias() == null
          && output.expression().contains(part -> StandardSyntax.isWord(part, WORD))) {
        text.replace(
            output.span(),
            text.current(output.span()) + " AS " + SqlNames.quoted(text.original(output.span())));
      }
    }
  }

  private boolean mayBeColumn(String sql, Catalog catalog) throws SQLException {
    int occurrences = 0;
    for (SqlToken token : SqlTokens.withCasts(sql)) {
      if (token.isName()
          && !sql.startsWith("(", token.end())
          && SqlNames.same(token.unquoted(sql), WORD)) {
        occurrences++;
      }
      CatalogTable table = token.isName() ? catalog.table(token.unquoted(sql)) : null;
      if (table != null && table.column(WORD) != null) {
        return true;
      }
    }
    return occurrences > uses;
  }
}
