package dev.lockstep.sql.ddl.mode;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;

/**
 * Finds the views, triggers and indexes that rely on the types of columns, and rejects schema
 * changes that would break them. In the standard SQL mode, their SQL is stored in a form that was
 * rewritten for those types. The types must therefore not change while the objects exist, either
 * through ALTER TABLE or by replacing the table with another of the same name.
 */
public final class Dependents {
  private final Catalog catalog;

  Dependents(Catalog catalog) {
    this.catalog = catalog;
  }

  /** Refuses to drop a table that a view reads, as PostgreSQL does. */
  void checkDrop(String table) throws StatementException, SQLException {
    for (StoredDefinition view : catalog.schema().stored("view")) {
      if (uses(view, table)) {
        throw refusal("drop table " + table, view.label());
      }
    }
  }

  /**
   * Refuses to create a table or view under a name that an existing view or trigger still refers
   * to. That view or trigger was rewritten for the column types of the dropped object, which may
   * differ from the new ones. Refusing the DROP instead would break tools that empty a schema by
   * dropping all views and then all tables, each in any order.
   */
  void checkNewName(String name) throws StatementException, SQLException {
    for (StoredDefinition user : catalog.schema().stored("view", "trigger")) {
      if (uses(user, name)) {
        throw refusal("define " + name + " anew", user.label());
      }
    }
  }

  /** Refuses to change a column's type while a view, trigger or index relies on it. */
  void checkTypeChange(String table, String column) throws StatementException, SQLException {
    for (StoredDefinition user : catalog.schema().stored("view", "trigger", "index")) {
      if (reliesOn(user, table, column)) {
        throw refusal("change the type of " + table + "." + column, user.label());
      }
    }
  }

  /** Whether the stored form of a view, trigger or index may be wrong for another column type. */
  public static boolean reliesOn(StoredDefinition user, String table, String column)
      throws StatementException {
    if (!SqlNames.same(user.table(), table) && !uses(user, table)) {
      return false;
    }
    References references = References.of(user);
    // Arithmetic on integers is stored as written, but needs rewriting for a decimal.
    return references.mayUseColumn(column)
        && (!user.type().equals("index")
            || references.hasArithmetic()
            || mayBeRewritten(user.sql()));
  }

  /** Whether a view or trigger reads or writes a table or view of this name. */
  public static boolean uses(StoredDefinition user, String table) throws StatementException {
    // Searching the text first saves parsing most of a large schema.
    return Words.of(user.sql()).tokens().stream()
            .anyMatch(token -> SqlNames.same(table, token.unquoted(user.sql())))
        && References.of(user).usesTable(table);
  }

  /** Whether stored SQL has a cast or a Lockstep function. */
  public static boolean mayBeRewritten(String sql) {
    return SqlNames.lower(sql).contains("lockstep_")
        || Words.of(sql).tokens().stream().anyMatch(token -> token.isWord(sql, "CAST"));
  }

  /** Returns the error for a change, such as "drop table t", that a dependent object prevents. */
  public static StatementException refusal(String change, String dependent) {
    return Refusal.of(
        SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
        "cannot "
            + change
            + ", because "
            + dependent
            + " depends on it; drop that first, and create it again afterwards");
  }
}
