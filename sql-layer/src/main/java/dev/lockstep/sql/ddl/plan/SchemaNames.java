package dev.lockstep.sql.ddl.plan;

import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.syntax.ObjectName;
import dev.lockstep.sql.syntax.text.SqlNames;

/**
 * Checks the schema name of a translated statement's target. Translations drop that name, so {@code
 * archive.t} would otherwise mean {@code t}.
 */
public final class SchemaNames {
  private SchemaNames() {}

  /** Refuses any schema except the default ones of SQLite and PostgreSQL. */
  public static void check(String schema, String table) throws InvalidStatementException {
    if (!SqlNames.same(schema, "main") && !SqlNames.same(schema, "public")) {
      throw new InvalidStatementException(
          SqlState.UNDEFINED_TABLE.code(), "no such table: " + schema + "." + table);
    }
  }

  static void check(ObjectName table) throws InvalidStatementException {
    if (table.schema() != null) {
      check(table.schema(), table.name());
    }
  }
}
