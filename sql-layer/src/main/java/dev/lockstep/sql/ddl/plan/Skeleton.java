package dev.lockstep.sql.ddl.plan;

import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;

/**
 * A definition with a constant in place of each check, default and generated value. SQLite can read
 * that before the expressions are lowered, and it declares all that they can refer to.
 */
public final class Skeleton extends TreeWalker<RuntimeException> {

  private final EditedText edited;

  private Skeleton(String sql) {
    this.edited = new EditedText(sql);
  }

  /** Returns the skeleton of CREATE TABLE or ALTER TABLE. */
  public static String of(String sql, StatementTree tree) {
    Skeleton skeleton = new Skeleton(sql);
    skeleton.statement(tree);
    return skeleton.edited.current();
  }

  static String of(String sql, Definition.Column column) {
    Skeleton skeleton = new Skeleton(sql);
    skeleton.column(column);
    return skeleton.edited.current(column.span());
  }

  @Override
  protected void constraint(Constraint constraint) {
    if (!(constraint.rule() instanceof Constraint.PrimaryKey
        || constraint.rule() instanceof Constraint.Unique)) {
      super.constraint(constraint);
    }
  }

  @Override
  public void expression(Expression node) {
    edited.replace(node.span(), "1");
  }
}
