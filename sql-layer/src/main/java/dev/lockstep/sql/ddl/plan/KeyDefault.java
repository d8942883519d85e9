package dev.lockstep.sql.ddl.plan;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.TableEditor;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.catalog.TableModel.Clause;
import dev.lockstep.sql.catalog.TableModel.Kind;
import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Expression.Form;
import java.sql.SQLException;

/** Keeps a key with a default from becoming the rowid, whose default SQLite ignores. */
final class KeyDefault {
  private KeyDefault() {}

  /** Returns a table's definition, in which such a key has another type than INTEGER. */
  static String honoured(TableModel table) throws InvalidStatementException {
    return honoured(table, "INT");
  }

  /**
   * Does the same for a key that has been the rowid so far. The key gets the type that its author
   * wrote.
   */
  static String honouredForRowid(TableModel table, Catalog catalog)
      throws InvalidStatementException, SQLException {
    CatalogTable present = catalog.table(table.name());
    ColumnType written = catalog.writtenType(present, present.column(table.rowidAlias()));
    if (table.isStrict() || written.equals(ColumnType.INTEGER)) {
      return honoured(table);
    }
    return honoured(table, written.equals(ColumnType.SMALLINT) ? "SMALLINT" : "BIGINT");
  }

  private static String honoured(TableModel table, String type) throws InvalidStatementException {
    String key = table.hasAutoincrement() ? null : table.rowidAlias();
    Clause given = key == null ? null : table.clause(Kind.DEFAULT, key);
    if (given == null || ((Constraint.Default) given.rule()).value().bare().form() == Form.NULL) {
      return table.sql();
    }
    return new TableEditor(table).withType(key, type);
  }
}
