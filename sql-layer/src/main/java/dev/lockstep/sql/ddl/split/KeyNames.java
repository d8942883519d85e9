package dev.lockstep.sql.ddl.split;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.Exclusions;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.syntax.Alteration;
import dev.lockstep.sql.syntax.text.QualifiedName;
import java.sql.SQLException;
import java.util.List;

/** In PostgreSQL, a key's index has the key's name, so renaming either renames both. */
public record KeyNames(Catalog catalog) {

  /** Returns the steps of RENAME TO, or none unless the name is only that of a constraint. */
  public List<Step> ofRenamedIndex(String name, String newName) throws SQLException {
    TableModel table = catalog.isUsed(name) ? null : catalog.tableWithConstraint(name);
    return table == null
        ? List.of()
        : List.of(
            new Step.RenameConstraint(
                table.name(), QualifiedName.localPart(name), QualifiedName.localPart(newName)));
  }

  /** Returns the steps of RENAME CONSTRAINT, or none unless the key is an index. */
  public List<Step> ofRenamedConstraint(String table, Alteration.RenameConstraint rename)
      throws SQLException {
    String index = QualifiedName.beside(table, rename.name());
    return catalog.uniqueIndexes(table).containsKey(index) || Exclusions.isOn(table, index, catalog)
        ? List.of(new Step.RenameIndex(index, QualifiedName.beside(table, rename.newName())))
        : List.of();
  }
}
