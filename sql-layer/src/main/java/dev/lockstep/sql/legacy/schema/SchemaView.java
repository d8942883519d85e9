package dev.lockstep.sql.legacy.schema;

import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.function.FormatGate;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import org.jspecify.annotations.Nullable;

/**
 * The view that says that a schema other than {@code public} exists. So whatever copies, compares
 * or guards SQLite's schema includes the schemas.
 */
public final class SchemaView {
  public static final String PREFIX = "lockstep_schema_";

  private static final String MARK = FormatGate.markAllTables(FirstFormat.SCHEMAS, "CREATE SCHEMA");

  private SchemaView() {}

  /** Returns the definition of the view that stores a schema. */
  public static String sql(String schema) {
    return "CREATE VIEW %s AS SELECT %s %s AS name"
        .formatted(SqlNames.quoted(PREFIX + schema), MARK, Words.string(schema));
  }

  /** Returns the schema that a view stores, or null if it is any other view. */
  public static @Nullable String schemaIn(StoredDefinition view) {
    String schema = view.name().startsWith(PREFIX) ? view.name().substring(PREFIX.length()) : null;
    return schema != null && view.sql().equals(sql(schema)) ? schema : null;
  }
}
