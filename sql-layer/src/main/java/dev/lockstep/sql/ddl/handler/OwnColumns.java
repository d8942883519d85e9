package dev.lockstep.sql.ddl.handler;

import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.text.SqlNames;

/**
 * Removes a table's name from the columns in its own expressions, as in an index on {@code
 * lower(member.mail)}. SQLite refuses it in keys and generated columns, and it would be wrong in a
 * check that LIKE copies to another table.
 */
final class OwnColumns extends TreeWalker<RuntimeException> {
  private final String table;
  private final EditedText text;

  private OwnColumns(String table, String sql) {
    this.table = table;
    this.text = new EditedText(sql);
  }

  /** Edits CREATE INDEX, CREATE TABLE and ALTER TABLE. The tree is null after a syntax error. */
  static String withoutQualifiers(String sql, StatementTree tree) {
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
