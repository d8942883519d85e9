package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.legacy.schema.RoutineView;
import dev.lockstep.sql.runtime.stored.DefaultPrivileges;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;

/**
 * The schema that ALL TABLES or ALL SEQUENCES means. Rights on all objects of {@code public} are a
 * row of the kind {@code database}. Those of another schema are a row of the kind {@code schema}.
 *
 * @param schema the name in lower case
 * @param isNamed whether the statement names the schema
 */
record GrantScope(String schema, boolean isNamed) {
  static final GrantScope UNNAMED = new GrantScope(QualifiedName.PUBLIC, false);

  static GrantScope named(String schema) {
    return new GrantScope(SqlNames.lower(schema), true);
  }

  /** Returns the scope that includes the object with a stored name. */
  static GrantScope around(String stored) {
    return named(QualifiedName.ofStored(stored).schema());
  }

  boolean isPublic() {
    return schema.equals(QualifiedName.PUBLIC);
  }

  boolean contains(String stored) {
    return around(stored).schema.equals(schema);
  }

  /** Returns what the stored names in a schema besides {@code public} begin with. */
  String prefix() {
    return schema + QualifiedName.SEPARATOR;
  }

  String kind() {
    return isPublic() ? "database" : "schema";
  }

  String object() {
    return isPublic() ? "" : schema;
  }

  /** Returns the condition for the rows with rights on all objects of the schema. */
  String rowsOnAll() {
    return isPublic()
        ? "kind = 'database'"
        : "(kind = 'schema' AND object = " + Words.string(schema) + ")";
  }

  /**
   * Returns the condition for the rows on the schema and its objects, or on all if none is named.
   */
  String rowsOnAny() {
    if (!isNamed) {
      return "kind IN ('database', 'schema', 'table')";
    }
    String isInSchema =
        isPublic()
            ? "instr(object, '" + QualifiedName.SEPARATOR + "') = 0"
            : "1 IN (instr(object, %s), instr(object, %s))"
                .formatted(
                    Words.string(prefix()), Words.string(RoutineView.ROUTINE_PREFIX + prefix()));
    return "(%s OR (kind = 'table' AND %s))".formatted(rowsOnAll(), isInSchema);
  }

  /** Like {@link #rowsOnAny}, with the default privileges of the schema. */
  String rowsOnAnyOrNew() {
    return "(%s OR (%s AND object = %s))"
        .formatted(rowsOnAny(), DefaultPrivileges.ROWS, Words.string(schema));
  }

  /** Returns what follows ALL TABLES in the log of changed rights. */
  String clause() {
    return isPublic() ? "" : " IN SCHEMA " + schema;
  }
}
