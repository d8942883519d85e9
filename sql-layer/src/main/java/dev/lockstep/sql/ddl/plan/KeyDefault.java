package dev.lockstep.sql.ddl.plan;

import dev.lockstep.sql.catalog.TableEditor;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.catalog.TableModel.Clause;
import dev.lockstep.sql.catalog.TableModel.Kind;
import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Expression.Form;

/** Keeps a key with a default from becoming the rowid, whose default SQLite ignores. */
final class KeyDefault {
  private KeyDefault() {}

  /**
   * Returns a table's definition, in which such a key has another type than INTEGER.
   *
   * @param wasRowid whether the column may hold values of 64 bits
   */
  static String honoured(TableModel table, boolean wasRowid) throws InvalidStatementException {
    String key = table.hasAutoincrement() ? null : table.rowidAlias();
    Clause given = key == null ? null : table.clause(Kind.DEFAULT, key);
    if (given == null || ((Constraint.Default) given.rule()).value().bare().form() == Form.NULL) {
      return table.sql();
    }
    return new TableEditor(table).withType(key, wasRowid && !table.isStrict() ? "BIGINT" : "INT");
  }
}
