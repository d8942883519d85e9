package dev.lockstep.sql.ddl.plan;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.ConstraintNames;
import dev.lockstep.sql.catalog.TableEditor;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.catalog.TableModel.Clause;
import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.syntax.Alteration;
import dev.lockstep.sql.syntax.text.QualifiedName;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Translates {@code ALTER TABLE … RENAME CONSTRAINT}. */
final class RenamedConstraint {
  private RenamedConstraint() {}

  /** Returns the equivalent SQLite statements. */
  static List<String> translate(
      TableDefinition present, Alteration.RenameConstraint rename, Catalog catalog)
      throws InvalidStatementException, SQLException {
    TableModel table = TableModel.of(present.sql());
    ConstraintNames names = new ConstraintNames(table);
    Map<Clause, String> declared = new HashMap<>();
    names.constraints().stream()
        .filter(names::isNumbered)
        .forEach(each -> declared.put(each, names.of(each)));
    Clause renamed = present.constraint(rename.name());
    declared.put(renamed, rename.newName());
    Clause namesake = names.find(rename.newName());
    if ((namesake != null && !namesake.equals(renamed))
        || catalog
            .uniqueIndexes(present.name())
            .containsKey(QualifiedName.beside(present.name(), rename.newName()))) {
      throw new InvalidStatementException(
          SqlState.DUPLICATE_OBJECT.code(),
          "table %s already has a constraint %s".formatted(present.name(), rename.newName()));
    }
    return present.checkedAndReplacedBy(new TableEditor(table).withNames(declared), catalog);
  }
}
