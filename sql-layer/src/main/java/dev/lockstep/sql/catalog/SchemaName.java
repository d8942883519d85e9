package dev.lockstep.sql.catalog;

import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.Words;
import java.util.List;

/**
 * The name that {@code CREATE SCHEMA} has given to a database's only schema, besides {@code
 * public}. An ordinary view returns it, so whatever copies the schema includes the name.
 */
public final class SchemaName {
  public static final String PUBLIC = "public";
  public static final String VIEW = "lockstep_schema";

  private SchemaName() {}

  /** Returns the definition of the view that stores a name. */
  public static String view(String name) {
    return "CREATE VIEW " + VIEW + " AS SELECT " + Words.string(name) + " AS name";
  }

  /** Returns the name that one of these definitions of views stores, or else {@link #PUBLIC}. */
  static String among(List<String> views) {
    for (String view : views) {
      Words words = view.contains(VIEW) ? Words.of(view) : null;
      if (words != null && SqlNames.same(VIEW, words.unquoted(2))) {
        return words.tokens().stream()
            .filter(token -> token.type() == SqlToken.Type.STRING)
            .map(token -> token.unquoted(view))
            .findFirst()
            .orElse(PUBLIC);
      }
    }
    return PUBLIC;
  }
}
