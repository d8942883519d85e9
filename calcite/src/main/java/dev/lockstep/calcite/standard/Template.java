package dev.lockstep.calcite.standard;

import dev.lockstep.calcite.bridge.Bridge;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.error.UntranslatableException;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.SqlParser;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.util.SqlShuttle;

/** Builds expressions from SQL templates with numbered placeholders, which may repeat. */
final class Template {
  private Template() {}

  /**
   * Fills a template.
   *
   * @param expression SQL in SQLite's dialect, with {@code ?1}, {@code ?2} and so on as
   *     placeholders for the operands
   */
  static SqlNode fill(String expression, SqlNode... operands) {
    try {
      return new Bridge(expression)
          .expression(new SqlParser(expression, Dialect.SQLITE).parseExpression())
          .accept(
              new SqlShuttle() {
                @Override
                public SqlNode visit(SqlDynamicParam place) {
                  return operands[place.getIndex() - 1];
                }
              });
    } catch (StatementException | UntranslatableException e) {
      throw new IllegalArgumentException("not an expression: " + expression, e);
    }
  }
}
