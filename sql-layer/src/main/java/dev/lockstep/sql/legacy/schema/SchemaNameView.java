package dev.lockstep.sql.legacy.schema;

import dev.lockstep.sql.catalog.Schema;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.Words;

/**
 * The view that returns a second name of {@code public}. Releases up to 0.5.0 could create it, by
 * {@code CREATE SCHEMA}. Whatever copies the schema includes the name.
 */
public final class SchemaNameView {
  public static final String NAME = "lockstep_schema";

  private SchemaNameView() {}

  /** Returns the definition of the view that stores a name, as an import of old data needs it. */
  public static String sql(String name) {
    return "CREATE VIEW " + NAME + " AS SELECT " + Words.string(name) + " AS name";
  }

  static String nameIn(String view) {
    return Words.of(view).tokens().stream()
        .filter(token -> token.type() == SqlToken.Type.STRING)
        .map(token -> token.unquoted(view))
        .findFirst()
        .orElse(Schema.PUBLIC);
  }
}
