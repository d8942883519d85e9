package dev.lockstep.sql.translate.ddl;

import dev.lockstep.sql.error.InvalidStatementException;
import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.syntax.ObjectName;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.Words;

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

  /** Checks the schema before the table name at a token index, if it has one. */
  static void check(Words words, int table) throws InvalidStatementException {
    if (words.isSymbol(table - 1, '.')) {
      check(words.unquoted(table - 2), words.unquoted(table));
    }
  }
}
