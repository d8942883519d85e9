package dev.lockstep.sql.standard;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * {@code ALTER TABLE … ADD PRIMARY KEY}, as schemas for H2 have it behind their CREATE TABLE: the
 * table, which must be empty, is made anew with the key in its definition.
 */
final class AddedPrimaryKey {
  private AddedPrimaryKey() {}

  /** SQLite's statements. */
  static List<String> translate(TableDefinition table, String constraint, SchemaReader schema)
      throws InvalidStatementException, SQLException {
    String check = Words.name(schema.unusedName(table.name() + "_primary_key"));
    String changed = table.with(constraint);
    schema.check("CREATE TABLE " + check + " " + changed);
    List<String> others = schema.indexesAndTriggers(table.name());
    String rows = "table " + table.name() + " has rows, so that no primary key can be added";

    List<String> statements = new ArrayList<>();
    statements.add("CREATE TABLE " + check + " (found)");
    statements.add(table.requireUnchanged(check, others));
    statements.add(
        "INSERT INTO "
            + check
            + " SELECT "
            + TableDefinition.error(rows)
            + " FROM "
            + Words.name(table.name()));
    statements.add("DROP TABLE " + check);
    statements.add("DROP TABLE " + Words.name(table.name()));
    statements.add(table.beginning() + changed);
    statements.addAll(others);
    return statements;
  }
}
