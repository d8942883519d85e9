package dev.lockstep.sql.ddl.plan;

import dev.lockstep.sql.ddl.type.UnknownTypes;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.syntax.Alteration;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.ArrayList;
import java.util.List;

/**
 * Warns of clauses that have no effect, although they promise one. They are not refused, because
 * existing migrations contain them.
 */
public final class IgnoredClauses extends TreeWalker<RuntimeException> {
  private final List<String> warnings = new ArrayList<>();

  private IgnoredClauses() {}

  /** Returns the warnings for a definition of the standard mode. */
  public static List<String> warnings(StatementTree definition) {
    IgnoredClauses ignored = new IgnoredClauses();
    ignored.statement(definition);
    ignored.warnings.addAll(UnknownTypes.warnings(definition));
    return ignored.warnings.stream().distinct().toList();
  }

  /** Skips expressions, which contain no such clause. */
  @Override
  public void expression(Expression node) {}

  @Override
  protected void column(Definition.Column column) {
    Constraint.Rule previous = null;
    for (Constraint constraint : column.constraints()) {
      if (constraint.rule() instanceof Constraint.Deferral deferral
          && deferral.deferrable()
          && (previous instanceof Constraint.Unique || previous instanceof Constraint.PrimaryKey)) {
        warnings.add(
            "the key on "
                + column.name()
                + " is checked at once; only foreign keys are DEFERRABLE");
      }
      previous = constraint.rule();
    }
    super.column(column);
  }

  @Override
  protected void constraint(Constraint constraint) {
    if (constraint.rule() instanceof Constraint.ForeignKey key && ignoresMatch(key)) {
      warnings.add(
          "MATCH "
              + SqlNames.upper(key.match())
              + " is ignored, so a key with any NULL is not checked");
    }
  }

  /** SQLite treats every key as MATCH SIMPLE. For a single column, all kinds mean the same. */
  static boolean ignoresMatch(Constraint.ForeignKey key) {
    return key.match() != null && !SqlNames.same("SIMPLE", key.match()) && key.columns().size() > 1;
  }

  @Override
  protected void alteration(Alteration action) {
    if (action instanceof Alteration.SetType set
        && SqlNames.upper(set.type().name()).endsWith(" ZONE")
        && !ColumnType.of(set.type().text()).equals(ColumnType.of(set.type().name()))) {
      warnings.add(
          "the precision of "
              + set.type().text()
              + " is ignored; write "
              + ColumnType.of(set.type().text()).sql());
    }
    super.alteration(action);
  }
}
