package dev.lockstep.sql.ddl.mode;

import dev.lockstep.sql.bind.MentionBinder;
import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.Mention;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.Set;

/**
 * Finds the views, triggers and indexes that rely on the types of columns, and rejects schema
 * changes that would break them. In the standard SQL mode, their SQL is stored in a form that was
 * rewritten for those types. The types must therefore not change while the objects exist, either
 * through ALTER TABLE or by replacing the table with another of the same name.
 */
public final class Dependents {
  private final Catalog catalog;

  public Dependents(Catalog catalog) {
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
  public boolean reliesOn(StoredDefinition user, String table, String column) throws SQLException {
    SchemaObject object = objectThatNames(user, table);
    if (object == null
        || MentionBinder.ofStored(object, catalog).waysOf(table, column).stream()
            .allMatch(way -> way == Mention.Way.EVENT)) {
      return false;
    }
    return !user.type().equals("index") || hasArithmetic(object) || mayBeRewritten(user.sql());
  }

  /** Arithmetic on integers is stored as written, but needs rewriting for a decimal. */
  private static boolean hasArithmetic(SchemaObject object) {
    Set<Form> forms = Set.of(Form.ARITHMETIC, Form.SIGN, Form.JSON_PATH);
    ParsedStatement parsed = object.parsedStored();
    return parsed == null
        || ((Definition.CreateIndex) parsed.tree())
            .key().expressions().stream()
                .anyMatch(key -> key.contains(node -> forms.contains(node.form())));
  }

  /** Whether a view or trigger reads or writes a table or view of this name. */
  public boolean uses(StoredDefinition user, String table) throws SQLException {
    SchemaObject object = objectThatNames(user, table);
    return object != null
        && MentionBinder.ofStored(object, catalog).tables().contains(SqlNames.lower(table));
  }

  /** Returns null if a definition lacks a name, which saves binding most of a large schema. */
  private SchemaObject objectThatNames(StoredDefinition user, String name) throws SQLException {
    SchemaObject object = catalog.schema().object(user);
    return object != null && object.usedNames().contains(SqlNames.lower(name)) ? object : null;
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
