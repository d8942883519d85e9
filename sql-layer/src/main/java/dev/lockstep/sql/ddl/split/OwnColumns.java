package dev.lockstep.sql.ddl.split;

import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.SqlNames;

/**
 * Removes a table's name from the columns in its own expressions, as in an index on {@code
 * lower(member.mail)}. SQLite refuses it in keys and generated columns, and it would be wrong in a
 * check that LIKE copies to another table.
 */
public final class OwnColumns extends TreeWalker<RuntimeException> {
  private final String table;
  private final EditedText text;

  private OwnColumns(String table, String sql) {
    this.table = table;
    this.text = new EditedText(sql);
  }

  /** Edits CREATE INDEX, CREATE TABLE and ALTER TABLE. The tree is null after a syntax error. */
  public static String withoutQualifiers(String sql, StatementTree tree) {
    String table;
    if (tree instanceof Definition.CreateIndex index) {
      table = index.table().name();
    } else if (tree instanceof Definition.CreateTable create) {
      table = create.head().name().name();
    } else if (tree instanceof Definition.AlterTable alter) {
      table = alter.name().name();
    } else {
      return sql;
    }
    OwnColumns columns = new OwnColumns(table, sql);
    columns.statement(tree);
    return columns.text.current();
  }

  /** Returns the condition of a check in a table's text, for a copy of that table. */
  static String withoutQualifiers(Constraint.Check check, TableModel written) {
    OwnColumns columns = new OwnColumns(written.name(), written.sql());
    columns.expression(check.condition());
    return columns.text.current(check.condition().span());
  }

  /** Leaves a check as it is written, since SQLite accepts it. */
  @Override
  protected void constraint(Constraint constraint) {
    if (!(constraint.rule() instanceof Constraint.Check)) {
      super.constraint(constraint);
    }
  }

  @Override
  public void expression(Expression node) {
    if (node.form() == Expression.Form.COLUMN && SqlNames.same(table, node.qualifier())) {
      // After a dot, even a keyword is a name.
      text.replace(node.span(), SqlNames.quoted(node.name()));
    }
    super.expression(node);
  }

  /** Skips subqueries, whose own tables may have a column of the same name. */
  @Override
  public void query(QueryTree query) {}
}
