package dev.lockstep.sql.translate.ddl;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.TableEditor;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.catalog.TableModel.Clause;
import dev.lockstep.sql.catalog.TableModel.Kind;
import dev.lockstep.sql.error.InvalidStatementException;
import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.syntax.Alteration;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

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

  /** Returns the equivalent SQLite statements. */
  static List<String> translate(
      String table, Alteration.DropConstraint drop, Catalog catalog, ColumnTyping typing)
      throws InvalidStatementException, SQLException {
    DroppedConstraint dropped =
        new DroppedConstraint(TableDefinition.of(catalog, table), catalog, typing);
    return drop.name() == null ? dropped.primaryKey() : dropped.named(drop.name(), drop.ifExists());
  }

  private List<String> primaryKey() throws InvalidStatementException, SQLException {
    List<Clause> keys = table.clauses(Kind.PRIMARY_KEY);
    if (keys.isEmpty()) {
      throw new InvalidStatementException(
          SqlState.UNDEFINED_OBJECT.code(), "table " + present.name() + " has no primary key");
    }
    return drop(keys.get(0));
  }

  private List<String> named(String name, boolean ifExists)
      throws InvalidStatementException, SQLException {
    Clause declared = table.constraint(name);
    if (declared != null) {
      return drop(declared);
    }
    List<String> indexed = catalog.uniqueIndexes(present.name()).get(name);
    if (indexed != null) {
      requireUnreferenced(indexed, false);
      return List.of("DROP INDEX " + Words.name(name));
    }
    Clause unnamed = table.unnamedKey(name);
    if (unnamed != null) {
      return drop(unnamed);
    }
    return ifExists ? List.of(AlterConditions.nothing(present.name())) : leftToSqlite(name);
  }

  private List<String> drop(Clause clause) throws InvalidStatementException, SQLException {
    return switch (clause.kind()) {
      case FOREIGN_KEY ->
          present.checkedAndReplacedBy(new TableEditor(table).without(clause), catalog);
      case PRIMARY_KEY, UNIQUE -> {
        requireUnreferenced(clause.columns(), clause.kind() == Kind.PRIMARY_KEY);
        yield new TableRebuild(present, new TableEditor(table).without(clause), catalog, typing)
            .statements();
      }
      case DEFAULT, GENERATED, OTHER -> leftToSqlite(clause.name());
    };
  }

  private List<String> leftToSqlite(String name) {
    return List.of(
        "ALTER TABLE " + Words.name(present.name()) + " DROP CONSTRAINT " + Words.name(name));
  }

  /**
   * Throws if a foreign key needs the key that is being dropped. Without the parent key, every
   * write to the referencing table would fail.
   */
  private void requireUnreferenced(List<String> key, boolean primary)
      throws InvalidStatementException, SQLException {
    List<List<String>> keys = new ArrayList<>(catalog.uniqueIndexes(present.name()).values());
    table.clauses(Kind.PRIMARY_KEY).forEach(clause -> keys.add(clause.columns()));
    table.clauses(Kind.UNIQUE).forEach(clause -> keys.add(clause.columns()));
    boolean isLast = keys.stream().filter(other -> sameColumns(key, other)).count() == 1;
    for (Catalog.Reference reference : catalog.referencesTo(present.name())) {
      if (reference.parentColumns().isEmpty()
          ? primary
          : isLast && sameColumns(key, reference.parentColumns())) {
        throw new InvalidStatementException(
            SqlState.DEPENDENT_OBJECTS_STILL_EXIST.code(),
            "a foreign key of table "
                + reference.child()
                + " needs this key; drop the foreign key first");
      }
    }
  }

  private static boolean sameColumns(List<String> some, List<String> others) {
    return some.stream()
        .map(SqlNames::lower)
        .sorted()
        .toList()
        .equals(others.stream().map(SqlNames::lower).sorted().toList());
  }
}
