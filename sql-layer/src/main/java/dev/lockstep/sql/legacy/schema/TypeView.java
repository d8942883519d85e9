package dev.lockstep.sql.legacy.schema;

import dev.lockstep.sql.runtime.stored.InternalTables;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;

/**
 * The view that stores an enum or a domain, by returning its CREATE statement. So whatever copies,
 * compares or drops the schema includes the types.
 */
public final class TypeView {
  public static final String PREFIX = InternalTables.TYPE_VIEW_PREFIX;

  private TypeView() {}

  /** Returns the definition of the view that stores a type. */
  public static String sql(String type, String definition) {
    return "CREATE VIEW %s AS SELECT %s AS definition"
        .formatted(SqlNames.quoted(PREFIX + type), Words.string(definition));
  }

  /** Whether a view's stored definition is that of a type. */
  public static boolean isView(String sql) {
    return sql.startsWith("CREATE VIEW \"" + PREFIX)
        && sql.contains("\" AS SELECT 'CREATE ")
        && sql.endsWith("' AS definition");
  }

  /** Returns the CREATE statement that a type's view stores. */
  public static String definitionIn(String view) {
    Words words = Words.of(view);
    return words.unquoted(words.size() - 3);
  }
}
