package dev.lockstep.liquibase;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import liquibase.database.Database;
import liquibase.statement.core.DropColumnStatement;
import liquibase.structure.core.Column;

/**
 * Drops a column with the indexes and constraints that use it, as PostgreSQL does. SQLite refuses
 * to drop such a column.
 */
public final class ColumnDropGenerator extends LockstepGenerator<DropColumnStatement> {
  @Override
  List<String> sql(DropColumnStatement statement, Database database) {
    if (statement.isMultiple()) {
      return statement.getColumns().stream()
          .flatMap(column -> sql(column, database).stream())
          .toList();
    }
    StoredSchema schema = new StoredSchema(database);
    String table = statement.getTableName();
    String column = statement.getColumnName();
    List<String> sql = new ArrayList<>();
    // Unlike DROP INDEX, DROP CONSTRAINT refuses a unique index that a foreign key needs.
    Stream.concat(schema.constraints(table).stream(), schema.uniqueIndexes(table).stream())
        .filter(constraint -> constraint.uses(column))
        .forEach(constraint -> sql.add(constraint.drop()));
    for (StoredSchema.Definition index : schema.definitions("index", table)) {
      if (SqlTokens.of(index.sql()).fromParenthesis(0).operands().stream()
          .anyMatch(column::equalsIgnoreCase)) {
        sql.add("DROP INDEX IF EXISTS " + SqlTokens.quoted(index.name()));
      }
    }
    sql.add(
        "ALTER TABLE "
            + database.escapeTableName(null, null, table)
            + " DROP COLUMN "
            + database.escapeObjectName(column, Column.class));
    return sql;
  }
}
