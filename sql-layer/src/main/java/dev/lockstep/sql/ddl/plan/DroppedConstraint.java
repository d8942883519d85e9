package dev.lockstep.sql.ddl.plan;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.ConstraintNames;
import dev.lockstep.sql.catalog.Exclusions;
import dev.lockstep.sql.catalog.ForeignKey;
import dev.lockstep.sql.catalog.TableEditor;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.catalog.TableModel.Clause;
import dev.lockstep.sql.catalog.TableModel.Kind;
import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.syntax.Alteration;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Predicate;

/**
 * Translates {@code ALTER TABLE … DROP CONSTRAINT}, {@code DROP FOREIGN KEY} and {@code DROP
 * PRIMARY KEY}. SQLite itself can drop only CHECK and NOT NULL constraints.
 */
final class DroppedConstraint {
  private final TableDefinition present;
  private final TableModel table;
  private final Catalog catalog;
  private final ColumnTyping typing;

  private DroppedConstraint(TableDefinition present, Catalog catalog, ColumnTyping typing) {
    this.present = present;
    this.table = TableModel.of(present.sql());
    this.catalog = catalog;
    this.typing = typing;
  }

  static Plan translate(
      String table, Alteration.DropConstraint drop, Catalog catalog, ColumnTyping typing)
      throws InvalidStatementException, SQLException {
    DroppedConstraint dropped =
        new DroppedConstraint(TableDefinition.of(catalog, table), catalog, typing);
    return drop.name() == null ? dropped.primaryKey() : dropped.named(drop.name(), drop.ifExists());
  }

  private Plan primaryKey() throws InvalidStatementException, SQLException {
    List<Clause> keys = table.clauses(Kind.PRIMARY_KEY);
    if (keys.isEmpty()) {
      throw new InvalidStatementException(
          SqlState.UNDEFINED_OBJECT.code(), "table " + present.name() + " has no primary key");
    }
    return drop(keys.get(0));
  }

  private Plan named(String name, boolean ifExists) throws InvalidStatementException, SQLException {
    Clause declared = table.constraint(name);
    if (declared != null) {
      return drop(declared);
    }
    String index = QualifiedName.beside(present.name(), name);
    List<String> indexed = catalog.uniqueIndexes(present.name()).get(index);
    if (indexed != null) {
      requireUnreferenced(indexed, false);
    }
    if (indexed != null || Exclusions.isOn(present.name(), index, catalog)) {
      return new Plan.Script(List.of("DROP INDEX " + Words.name(index)));
    }
    Clause unnamed = catalog.convertsValues() ? generated(name, ifExists) : table.unnamedKey(name);
    if (unnamed != null) {
      return drop(unnamed);
    }
    return ifExists
        ? new Plan.Script(List.of(AlterConditions.nothing(present.name())))
        : leftToSqlite(name);
  }

  /**
   * Finds a constraint by PostgreSQL's name, or else by one that 0.2.0 accepted. Those names
   * followed each rename. Returns null only if the constraint need not exist.
   */
  private Clause generated(String name, boolean ifExists) throws InvalidStatementException {
    Clause found = new ConstraintNames(table).find(name);
    if (found != null) {
      return found;
    }
    // PostgreSQL's IF EXISTS would not find a key under a name that it has not kept.
    boolean followsRenames = !ifExists || name.startsWith("FK_") || name.startsWith("PK_");
    for (Clause key : table.clauses()) {
      boolean isGenerated =
          key.name() == null || (followsRenames && key.name().matches(".*_[pf]?key\\d*"));
      if (isGenerated
          && table.impliedNames(key).anyMatch(implied -> SqlNames.same(name, implied))) {
        return key;
      }
    }
    return ifExists ? null : present.constraint(name);
  }

  private Plan drop(Clause clause) throws InvalidStatementException, SQLException {
    if (clause.kind() == Kind.PRIMARY_KEY || clause.kind() == Kind.UNIQUE) {
      requireUnreferenced(clause.columns(), clause.kind() == Kind.PRIMARY_KEY);
      return new Plan.Script(
          new TableRebuild(present, without(clause), catalog, typing).statements());
    }
    return clause.kind() == Kind.FOREIGN_KEY
            || (catalog.convertsValues() && clause.rule() instanceof Constraint.Check)
        ? new Plan.Script(present.checkedAndReplacedBy(without(clause), catalog))
        : leftToSqlite(clause.name());
  }

  /** Returns the definition without a constraint, in which the others keep their names. */
  private String without(Clause clause) {
    ConstraintNames names = new ConstraintNames(table);
    TableModel pinned =
        catalog.convertsValues() ? TableModel.of(names.pinned(names::isNumbered)) : table;
    return new TableEditor(pinned).without(pinned.clauses().get(table.clauses().indexOf(clause)));
  }

  private Plan leftToSqlite(String name) {
    String sql =
        "ALTER TABLE " + Words.name(present.name()) + " DROP CONSTRAINT " + Words.name(name);
    return new Plan.Alter(sql, sql, () -> new Plan.Completed(sql, List.of(sql)));
  }

  /**
   * Throws if a foreign key needs the key that is being dropped. Without the parent key, every
   * write to the referencing table would fail.
   */
  private void requireUnreferenced(List<String> key, boolean primary)
      throws InvalidStatementException, SQLException {
    Predicate<List<String>> needsKey = new ParentKeys(table, catalog).needOf(key, primary);
    for (ForeignKey reference : catalog.referencesTo(present.name())) {
      if (needsKey.test(reference.parentColumns())) {
        throw new InvalidStatementException(
            SqlState.DEPENDENT_OBJECTS_STILL_EXIST.code(),
            "a foreign key of table "
                + reference.child()
                + " needs this key; drop the foreign key first");
      }
    }
  }
}
