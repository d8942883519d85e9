package dev.lockstep.liquibase;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import liquibase.Scope;
import liquibase.change.Change;
import liquibase.change.core.DropTableChange;
import liquibase.changelog.ChangeSet;
import liquibase.database.Database;
import liquibase.exception.UnexpectedLiquibaseException;
import liquibase.executor.ExecutorService;
import liquibase.statement.core.DropTableStatement;

/**
 * Drops a table without changing the rows of others, which SQLite's DROP TABLE would do through
 * their foreign keys. As on PostgreSQL, {@code cascadeConstraints} drops these keys and the views
 * that read the table.
 */
public final class TableDropGenerator extends LockstepGenerator<DropTableStatement> {
  @Override
  List<String> sql(DropTableStatement statement, Database database) {
    StoredSchema schema = new StoredSchema(database);
    String table = statement.getTableName();
    String drop = "DROP TABLE " + database.escapeTableName(null, null, table);
    boolean isScript =
        !Scope.getCurrentScope()
            .getSingleton(ExecutorService.class)
            .getExecutor("jdbc", database)
            .updatesDatabase();
    List<String> sql = new ArrayList<>();
    if (statement.isCascadeConstraints()) {
      schema
          .viewsOn(table)
          .forEach(view -> sql.add(0, "DROP VIEW IF EXISTS " + SqlTokens.quoted(view)));
      schema.referencesTo(table).forEach(key -> sql.add(key.drop()));
      // A script runs later, when there may be more dependents. CASCADE makes Lockstep refuse then.
      sql.add(isScript ? drop + " CASCADE" : drop);
      return sql;
    }
    // If the SQL is for a script or the log, earlier statements have not run yet.
    if (!isScript
        && Scope.getCurrentScope().get(Change.SHOULD_EXECUTE, true)
        && schema.enforcesForeignKeys()) {
      for (TableConstraint key : schema.referencesTo(table)) {
        if (isDroppedNext(table, key.table())) {
          sql.add(key.drop());
        } else if (hasRows(key, schema)) {
          throw new UnexpectedLiquibaseException(
              "cannot drop table %s: rows of %s refer to it; set cascadeConstraints to drop the foreign key %s"
                  .formatted(table, key.table(), key.name()));
        }
      }
    }
    sql.add(drop);
    return sql;
  }

  private static boolean hasRows(TableConstraint key, StoredSchema schema) {
    String refers =
        key.columns().stream()
            .map(column -> SqlTokens.quoted(column) + " IS NOT NULL")
            .collect(Collectors.joining(" AND "));
    return !schema
        .rows("SELECT 1 FROM " + SqlTokens.quoted(key.table()) + " WHERE " + refers + " LIMIT 1")
        .isEmpty();
  }

  /** Whether the change log drops the child after the parent, with only other drops in between. */
  private static boolean isDroppedNext(String parent, String child) {
    ChangeSet current = Scope.getCurrentScope().get(Scope.Attr.changeSet, ChangeSet.class);
    return current != null
        && current.getChangeLog() != null
        && current.getChanges().stream().anyMatch(change -> drops(change, parent))
        && current.getChangeLog().getChangeSets().stream()
            .dropWhile(changeSet -> !changeSet.equals(current))
            .flatMap(changeSet -> changeSet.getChanges().stream())
            .dropWhile(change -> !drops(change, parent))
            .takeWhile(DropTableChange.class::isInstance)
            .anyMatch(change -> drops(change, child));
  }

  private static boolean drops(Change change, String table) {
    return change instanceof DropTableChange drop && table.equalsIgnoreCase(drop.getTableName());
  }
}
