package dev.lockstep.sql.ddl.plan;

import dev.lockstep.sql.syntax.Alteration;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;

/** A walker that edits a statement, and knows which expressions stand directly after DEFAULT. */
abstract class DefaultsWalker extends TreeWalker<RuntimeException> {
  final EditedText edited;

  /** The offset at which the latest default begins. */
  private int defaultStart = -1;

  DefaultsWalker(String sql) {
    this.edited = new EditedText(sql);
  }

  /** Visits the tree, and returns the statement with all edits. */
  final String edit(StatementTree tree) {
    statement(tree);
    return edited.current();
  }

  /** Whether the node is a default, or the leftmost operand of one. */
  final boolean beginsDefault(Expression node) {
    return node.span().start() == defaultStart;
  }

  @Override
  protected void constraint(Constraint constraint) {
    if (constraint.rule() instanceof Constraint.Default given) {
      defaultStart = given.value().span().start();
    }
    super.constraint(constraint);
  }

  @Override
  protected void alteration(Alteration action) {
    if (action instanceof Alteration.SetDefault set && set.value() != null) {
      defaultStart = set.value().span().start();
    }
    super.alteration(action);
  }
}
