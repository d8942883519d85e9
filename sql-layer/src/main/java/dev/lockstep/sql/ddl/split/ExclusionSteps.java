package dev.lockstep.sql.ddl.split;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.GeneratedNames;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Clause;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.ExclusionIndex;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SourceText;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** The steps that turn exclusion constraints into their {@linkplain ExclusionIndex indexes}. */
record ExclusionSteps(TableModel table, Catalog catalog) {
  /** Moves the last such constraint out of CREATE TABLE. Returns no steps if there is none. */
  List<Step> ofNewTable() throws SQLException {
    Span last = null;
    for (Constraint constraint : table.tree().constraints()) {
      last = constraint.rule() instanceof Constraint.Exclusion ? constraint.span() : last;
    }
    if (last == null) {
      return List.of();
    }
    SourceText text = table.source();
    Span before = text.tokenBefore(last);
    Span removed = text.of(before).equals(",") ? before.through(last) : last;
    List<Step> steps = new ArrayList<>(List.of(new Step.Written(text.replace(removed, ""))));
    if (!table.tree().head().ifNotExists() || !catalog.isUsed(table.name())) {
      steps.add(
          new Step.Written("ALTER TABLE " + Words.name(table.name()) + " ADD " + text.of(last)));
    }
    return steps;
  }

  /** Returns the step of ALTER TABLE … ADD, whose text is {@code sql}. */
  Step added(String sql, Constraint constraint, Constraint.Exclusion rule)
      throws StatementException, SQLException {
    for (Clause clause : constraint.clauses()) {
      if (!(clause instanceof Constraint.Deferral deferral) || deferral.deferrable()) {
        throw Refusal.unsupported(
            "an exclusion constraint cannot be DEFERRABLE or NOT VALID; each row is checked at"
                + " once");
      }
    }
    for (String operator : rule.operators()) {
      if (!operator.equals("=") && !operator.equals("&&")) {
        throw Refusal.unsupported(
            "an exclusion constraint with " + operator + " is not supported; use = and &&");
      }
    }
    String name = constraint.name();
    if (name == null) {
      name =
          GeneratedNames.unused(
              table.name(), GeneratedNames.namesOf(rule.values()), "excl", catalog);
    } else if (table.constraint(name) != null) {
      throw Refusal.of(SqlState.DUPLICATE_OBJECT, "constraint " + name + " already exists");
    } else {
      name = QualifiedName.beside(table.name(), name);
    }
    return new Step.Written(ExclusionIndex.definition(name, table.name(), rule, sql));
  }
}
