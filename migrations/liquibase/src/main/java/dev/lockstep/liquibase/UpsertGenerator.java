package dev.lockstep.liquibase;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import liquibase.database.Database;
import liquibase.sqlgenerator.core.InsertGenerator;
import liquibase.statement.core.InsertOrUpdateStatement;
import liquibase.structure.core.Column;

/**
 * Updates a row of {@code loadUpdateData}, or inserts it if it is missing. On SQLite, Liquibase
 * replaces the row, which deletes its children and resets the columns that the file omits. {@code
 * ON CONFLICT} would not do: it needs a unique index, and a value for each NOT NULL column.
 */
public final class UpsertGenerator extends LockstepGenerator<InsertOrUpdateStatement> {
  @Override
  List<String> sql(InsertOrUpdateStatement statement, Database database) {
    String table = database.escapeTableName(null, null, statement.getTableName());
    Map<String, String> key = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    Stream.of(statement.getPrimaryKey().split(","))
        .forEach(column -> key.put(column.strip(), "NULL"));
    List<String> columns = new ArrayList<>();
    List<String> values = new ArrayList<>();
    List<String> assignments = new ArrayList<>();
    for (String column : statement.getColumnValues().keySet()) {
      String name = database.escapeObjectName(column, Column.class);
      String value = literal(statement.getColumnValue(column), database);
      columns.add(name);
      values.add(value);
      if (key.containsKey(column)) {
        key.put(column, value);
      } else if (statement.getAllowColumnUpdate(column)) {
        assignments.add(name + " = " + value);
      }
    }
    String where = condition(key, database);
    List<String> sql = new ArrayList<>();
    if (!assignments.isEmpty()) {
      sql.add("UPDATE %s SET %s WHERE %s".formatted(table, String.join(", ", assignments), where));
    }
    if (!statement.getOnlyUpdate()) {
      sql.add(
          "INSERT INTO %s (%s) SELECT %s WHERE NOT EXISTS (SELECT 1 FROM %s WHERE %s)"
              .formatted(
                  table, String.join(", ", columns), String.join(", ", values), table, where));
    }
    return sql;
  }

  private static String condition(Map<String, String> key, Database database) {
    List<String> terms = new ArrayList<>();
    key.forEach((column, value) ->
        terms.add(
            database.escapeObjectName(column, Column.class)
                + (value.equals("NULL") ? " IS " : " = ")
                + value));
    return String.join(" AND ", terms);
  }

  private static String literal(Object value, Database database) {
    StringBuilder sql = new StringBuilder();
    new InsertGenerator().appendValue(sql, database, value);
    return sql.toString();
  }
}
