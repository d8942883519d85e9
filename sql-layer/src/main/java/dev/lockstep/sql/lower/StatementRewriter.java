package dev.lockstep.sql.lower;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.ParsedStatement;
import java.sql.SQLException;

public final class StatementRewriter {
  public StatementRewriter(Catalog catalog) {}

  public static StatementRewriter forStored(Catalog catalog) {
    return new StatementRewriter(catalog);
  }

  public RewrittenStatement rewrite(ParsedStatement statement)
      throws StatementException, SQLException {
    throw new UnsupportedOperationException();
  }

  public RewrittenStatement rewrite(String sql) throws StatementException, SQLException {
    throw new UnsupportedOperationException();
  }

  public RewrittenExpression rewriteCheck(String condition, Dialect dialect, CatalogTable table)
      throws StatementException, SQLException {
    throw new UnsupportedOperationException();
  }

  public RewrittenExpression rewriteExpression(
      String expression, Dialect dialect, CatalogTable table, String targetColumn)
      throws StatementException, SQLException {
    throw new UnsupportedOperationException();
  }

  public static boolean needsLowering(ParsedStatement statement) {
    return true;
  }
}
