package dev.lockstep.sql.syntax;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.Span;
import java.util.LinkedHashSet;
import java.util.Set;

/** Keeps the meaning of a stored definition that is run again with PostgreSQL's precedence. */
public final class SqliteGrouping {
  private static final Set<Form> OPERATORS =
      Set.of(
          Form.CONCATENATION,
          Form.JSON_PATH,
          Form.ARITHMETIC,
          Form.BITWISE,
          Form.COMPARISON,
          Form.LIKE,
          Form.PREDICATE);

  private SqliteGrouping() {}

  /** Returns a statement with parentheses around the operations that only SQLite sees in it. */
  public static String explicit(String sql) {
    Set<Span> regrouped;
    try {
      regrouped = operations(sql, Dialect.SQLITE);
      regrouped.removeAll(operations(sql, Dialect.EXTENDED));
    } catch (StatementException noSecondReading) {
      return sql;
    }
    EditedText edited = new EditedText(sql);
    regrouped.forEach(span -> edited.replace(span, "(" + edited.current(span) + ")"));
    return edited.current();
  }

  /** Returns the spans of all operations, inner ones first. */
  private static Set<Span> operations(String sql, Dialect dialect) throws StatementException {
    Set<Span> spans = new LinkedHashSet<>();
    new TreeWalker<RuntimeException>() {
      @Override
      public void expression(Expression node) {
        super.expression(node);
        if (OPERATORS.contains(node.form())) {
          spans.add(node.span());
        }
      }
    }.statement(new SqlParser(sql, dialect).parseStatement());
    return spans;
  }
}
