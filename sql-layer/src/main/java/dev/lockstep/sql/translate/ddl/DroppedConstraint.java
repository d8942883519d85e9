package dev.lockstep.sql.translate.ddl;

import dev.lockstep.sql.catalog.SchemaReader;
import dev.lockstep.sql.catalog.TableElements;
import dev.lockstep.sql.catalog.TableElements.Clause;
import dev.lockstep.sql.catalog.TableElements.Kind;
import dev.lockstep.sql.error.InvalidStatementException;
import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.syntax.Alteration;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Translates {@code ALTER TABLE … DROP CONSTRAINT}, {@code DROP FOREIGN KEY} and {@code DROP
 * PRIMARY KEY}. SQLite itself can drop only CHECK and NOT NULL constraints.
 */
public final class DroppedConstraint {
  private final TableDefinition present;
  private final TableElements table;
  private final SchemaReader schema;

  private DroppedConstraint(TableDefinition present, SchemaReader schema) {
    this.present = present;
    this.table = new TableElements(present.sql());
    this.schema = schema;
  }

  /** Returns the equivalent SQLite statements. */
  public static List<String> translate(
      String table, Alteration.DropConstraint drop, SchemaReader schema)
      throws InvalidStatementException, SQLException {
    DroppedConstraint dropped = new DroppedConstraint(schema.requireDefinition(table), schema);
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
    for (Clause clause : table.clauses()) {
      if (SqlNames.same(name, clause.name())) {
        return drop(clause);
      }
    }
    List<String> indexed = schema.uniqueIndexes(present.name()).get(name);
    if (indexed != null) {
      requireUnreferenced(indexed, false);
      return List.of("DROP INDEX " + Words.name(name));
    }
    for (Clause clause : table.clauses()) {
      if (clause.name() == null
          && impliedNames(clause).anyMatch(implied -> SqlNames.same(name, implied))) {
        return drop(clause);
      }
    }
    return ifExists ? List.of(AlterConditions.nothing(present.name())) : leftToSqlite(name);
  }

  /**
   * Returns the names by which a user may refer to an unnamed key constraint. These are the names
   * that PostgreSQL and the JDBC driver's metadata generate, such as {@code orders_pkey} and {@code
   * PK_orders}.
   */
  private Stream<String> impliedNames(Clause key) {
    String name = present.name();
    String withColumns = name + "_" + String.join("_", key.columns());
    List<Clause> foreignKeys = table.clauses(Kind.FOREIGN_KEY);
    return switch (key.kind()) {
      case PRIMARY_KEY -> Stream.of(name + "_pkey", "PK_" + name);
      case UNIQUE -> Stream.of(withColumns + "_key");
      case FOREIGN_KEY ->
          Stream.of(
              withColumns + "_fkey",
              "FK_" + name + "_" + (foreignKeys.size() - 1 - foreignKeys.indexOf(key)));
      case DEFAULT, GENERATED, OTHER -> Stream.empty();
    };
  }

  private List<String> drop(Clause clause) throws InvalidStatementException, SQLException {
    return switch (clause.kind()) {
      case FOREIGN_KEY -> present.checkedAndReplacedBy(table.without(clause), schema);
      case PRIMARY_KEY, UNIQUE -> {
        requireUnreferenced(clause.columns(), clause.kind() == Kind.PRIMARY_KEY);
        yield new TableRebuild(present, table.without(clause), schema).statements();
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
    List<List<String>> keys = new ArrayList<>(schema.uniqueIndexes(present.name()).values());
    table.clauses(Kind.PRIMARY_KEY).forEach(clause -> keys.add(clause.columns()));
    table.clauses(Kind.UNIQUE).forEach(clause -> keys.add(clause.columns()));
    boolean isLast = keys.stream().filter(other -> sameColumns(key, other)).count() == 1;
    for (SchemaReader.Reference reference : schema.referencesTo(present.name())) {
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
