package dev.lockstep.sql.ddl.split;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.ConstraintNames;
import dev.lockstep.sql.catalog.GeneratedNames;
import dev.lockstep.sql.catalog.TableEditor;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.catalog.TableModel.Clause;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SourceText;
import dev.lockstep.sql.syntax.text.Span;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The steps of CREATE TABLE. Each respells the statement in one way. */
public record NewTable(TableModel table, SchemaObjects schema) {
  /** Returns the steps, or none if the statement is simple enough. */
  public List<Step> steps() throws StatementException, SQLException {
    LikeClause like = LikeClause.firstIn(table, schema);
    if (like != null) {
      boolean doesNothing =
          table.tree().head().ifNotExists() && schema.catalog().isUsed(table.name());
      List<Step> steps = like.steps();
      return doesNothing ? steps.subList(0, 1) : steps;
    }
    String respelled = withColumnsFirst();
    if (respelled.equals(table.sql())
        && !schema.catalog().isUsed(table.name())
        && !table.name().startsWith(GeneratedNames.IMPORT_PREFIX)) {
      respelled = withUnusedNames(table, schema.catalog());
    }
    return respelled.equals(table.sql())
        ? new ExclusionSteps(table, schema.catalog()).ofNewTable()
        : List.of(new Step.Written(respelled));
  }

  /** Moves the table's constraints behind its last column, where SQLite expects them. */
  private String withColumnsFirst() {
    if (table.columns().isEmpty()) {
      return table.sql();
    }
    SourceText text = table.source();
    EditedText edited = new EditedText(table.sql());
    Span last = table.columns().get(table.columns().size() - 1).span();
    for (Constraint constraint : table.tree().constraints()) {
      if (constraint.span().start() < last.start()) {
        Span next = text.tokenAfter(constraint.span());
        int end = (text.of(next).equals(",") ? text.tokenAfter(next) : next).start();
        edited.replace(new Span(constraint.span().start(), end), "");
        edited.replace(last, edited.current(last) + ", " + text.of(constraint.span()));
      }
    }
    return edited.current();
  }

  /** Declares a numbered name for each constraint whose generated name the schema has already. */
  static String withUnusedNames(TableModel table, Catalog catalog) throws SQLException {
    ConstraintNames names = new ConstraintNames(table);
    Map<Clause, String> numbered = new HashMap<>();
    for (Clause constraint : names.constraints()) {
      String name = names.of(constraint);
      for (int attempt = 1;
          constraint.name() == null
              && (numbered.containsValue(name)
                  || table.constraint(name) != null
                  || catalog.isUsed(QualifiedName.beside(table.name(), name))
                  || catalog.tableWithConstraint(QualifiedName.beside(table.name(), name)) != null);
          attempt++) {
        name = names.generated(constraint, attempt);
      }
      if (!name.equals(names.of(constraint))) {
        numbered.put(constraint, name);
      }
    }
    return new TableEditor(table).withNames(numbered);
  }
}
