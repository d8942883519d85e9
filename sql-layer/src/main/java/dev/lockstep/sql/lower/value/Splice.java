package dev.lockstep.sql.lower.value;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.Span;
import java.util.List;

/** Writes a node as its author did, with the lowered SQL of its children in their places. */
public final class Splice {
  private Splice() {}

  /** Takes the SQL for each operand and each clause. */
  public static String of(Bound node, List<Operand> operands, List<Operand> clauses) {
    Span span = node.syntax().span();
    if (operands.isEmpty() && clauses.isEmpty()) {
      return span.in(node.source());
    }
    EditedText text = new EditedText(node.source());
    for (int i = 0; i < operands.size(); i++) {
      text.replace(node.operand(i).place(), operands.get(i).sql());
    }
    for (int i = 0; i < clauses.size(); i++) {
      text.replace(node.clauses().get(i).place(), clauses.get(i).sql());
    }
    return text.current(span);
  }

  /** Puts SQL in the place of {@link Bound#ungrouped}. */
  public static String inGroups(Bound node, String sql) {
    return node.form() == Form.GROUP || node.form() == Form.CONDITION
        ? of(node, List.of(Operand.of(inGroups(node.operand(0), sql), node.type())), List.of())
        : sql;
  }
}
