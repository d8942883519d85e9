package dev.lockstep.sql.translate.expand;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.ParsedStatement;
import java.sql.SQLException;
import java.util.List;

/**
 * Expands the forms of PostgreSQL's statements that simpler SQL of the standard mode can express.
 * The later stages treat the result like a user's text.
 */
public final class StatementForms {
  private interface Pass {
    FormExpander over(ParsedStatement statement);
  }

  private StatementForms() {}

  /** Returns the expanded text. Its parameters have the same numbers. */
  public static String expand(ParsedStatement written, Catalog catalog)
      throws StatementException, SQLException {
    ParsedStatement statement = written;
    try {
      for (Pass pass :
          List.<Pass>of(
              ImpliedAliases::new,
              RowSubqueries::new,
              each -> new RowAddresses(each, catalog))) {
        if (!pass.over(statement).expand().equals(statement.sql())) {
          statement = withNumberedParameters(statement);
          statement = statement.withText(pass.over(statement).expand(), Dialect.EXTENDED);
        }
      }
      return statement.sql();
    } catch (StatementException e) {
      throw e.tracedBack(statement.sql(), written.sql());
    }
  }


  /** Writes each parameter as {@code ?n}, so that it can be moved and repeated. */
  public static ParsedStatement withNumberedParameters(ParsedStatement statement)
      throws StatementException, SQLException {
    FormExpander numbering =
        new FormExpander(statement) {
          @Override
          public void expression(Expression node) throws StatementException {
            super.expression(node);
            if (node.form() == Form.PARAMETER) {
              replace(node.span(), "?" + node.name());
            }
          }
        };
    return statement.withText(numbering.expand(), Dialect.EXTENDED);
  }
}
