package dev.lockstep.sql.ddl.split;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.syntax.Alteration;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.ObjectName;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.text.SourceText;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.Words;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Chooses the steps of a definition. For example, {@code DROP TABLE t CASCADE} drops the views and
 * foreign keys that depend on the table, and then the table. The caller translates each step like a
 * client's statement, against the schema that the earlier ones leave, so a step may be split again.
 */
public final class DefinitionSteps {
  private DefinitionSteps() {}

  /** Returns the steps of a definition or TRUNCATE, or none if it is simple enough. */
  public static List<String> of(String sql, StatementTree tree, SchemaObjects schema)
      throws StatementException, SQLException {
    SourceText text = new SourceText(sql);
    if (tree instanceof Definition.CreateTable table) {
      boolean doesNothing =
          table.head().ifNotExists() && schema.catalog().isUsed(table.head().name().name());
      return new NewTable(new TableModel(text, table), schema).steps(doesNothing);
    } else if (tree instanceof Definition.Drop drop
        && drop.names().stream().allMatch(DefinitionSteps::isInMain)) {
      return new Drops(schema, drop.behavior()).ofObjects(text, drop);
    } else if (tree instanceof StatementTree.Truncate truncate
        && truncate.tables().stream().allMatch(DefinitionSteps::isInMain)) {
      return new TruncatedTables(schema.catalog()).steps(truncate);
    } else if (tree instanceof Definition.AlterTable alter
        && alter.actions().size() == 1
        && isInMain(alter.name())) {
      return ofAlteration(text, alter.name().name(), alter.actions().get(0), schema);
    }
    return List.of();
  }

  private static List<String> ofAlteration(
      SourceText text, String name, Alteration action, SchemaObjects schema)
      throws StatementException, SQLException {
    TableModel table = schema.table(name);
    if (table == null) {
      return action instanceof Alteration.RenameTable rename
          ? ofKeyIndex(name, rename.newName(), schema.catalog())
          : List.of();
    } else if (action instanceof Alteration.DropColumn drop) {
      return new Drops(schema, drop.behavior()).ofColumn(table, drop);
    } else if (action instanceof Alteration.DropConstraint drop) {
      return new Drops(schema, drop.behavior()).ofConstraint(table, drop.name());
    } else if (action instanceof Alteration.RenameConstraint rename
        && schema.catalog().uniqueIndexes(name).containsKey(rename.name())) {
      return List.of(renameIndex(rename.name(), rename.newName()));
    }
    return new Additions(text, table, schema.catalog()).steps(action);
  }

  /** In PostgreSQL, a key's index has the key's name, and renaming the index renames the key. */
  private static List<String> ofKeyIndex(String name, String newName, Catalog catalog)
      throws SQLException {
    TableModel table = catalog.isUsed(name) ? null : catalog.tableWithConstraint(name);
    return table == null
        ? List.of()
        : List.of(
            alter(
                table.name(),
                "RENAME CONSTRAINT %s TO %s".formatted(Words.name(name), Words.name(newName))));
  }

  static boolean isInMain(ObjectName name) {
    return name.schema() == null || SqlNames.same("main", name.schema());
  }

  static String alter(String table, String action) {
    return "ALTER TABLE " + Words.name(table) + " " + action;
  }

  static String renameIndex(String name, String newName) {
    return "ALTER INDEX %s RENAME TO %s".formatted(Words.name(name), Words.name(newName));
  }

  static String list(List<String> columns) {
    return columns.stream().map(SqlNames::quoted).collect(Collectors.joining(", ", "(", ")"));
  }
}
