package dev.lockstep.testkit.matrix;

import java.util.List;

/**
 * The generated objects that PostgreSQL has. A name is a letter for the sort, and a rank, as in
 * {@code t7}. A rename keeps both.
 *
 * @param grantsForKeys what avoids {@link Difference#KEYS_NEED_NO_RIGHTS}
 */
record Catalog(List<Entry> entries, List<String> grantsForKeys) {
  static final String TABLE = "t";

  /** Made by CREATE TABLE AS, and so without a key. */
  static final String COPY = "c";

  static final String VIEW = "v";
  static final String MATERIALIZED = "m";
  static final String INDEX = "i";
  static final String SEQUENCE = "q";
  static final String ENUM = "e";
  static final String DOMAIN = "d";
  static final String FUNCTION = "f";
  static final String PROCEDURE = "p";
  static final String TRIGGER_FUNCTION = "g";

  /** Its detail is its table. */
  static final String TRIGGER = "x";

  static final String SCHEMA = "s";
  static final String ROLE = "r";

  private static final String QUERY =
      """
      SELECT coalesce(nspname, ''), name, pg_get_userbyid(owner), detail FROM (
        SELECT oid, relnamespace, relname, relowner, '' FROM pg_class WHERE oid > 16383
        UNION ALL SELECT oid, pronamespace, proname, proowner, prosrc FROM pg_proc WHERE oid > 16383
        UNION ALL SELECT oid, typnamespace, typname, typowner, '' FROM pg_type
          WHERE oid > 16383 AND typtype IN ('e', 'd')
        UNION ALL SELECT t.oid, relnamespace, tgname, relowner, relname
          FROM pg_trigger t JOIN pg_class c ON c.oid = tgrelid
        UNION ALL SELECT oid, 0, nspname, nspowner, '' FROM pg_namespace
        UNION ALL SELECT oid, 0, rolname, oid, '' FROM pg_roles
      ) AS o (id, schema, name, owner, detail) LEFT JOIN pg_namespace n ON n.oid = schema
      WHERE name ~ '^[a-z][0-9]+(_[0-9]+)?$' ORDER BY id
      """;

  private static final String GRANTS_FOR_KEYS =
      """
      SELECT DISTINCT format('GRANT %s TO %s', what, relowner::regrole)
      FROM pg_constraint k JOIN pg_class t ON t.oid IN (conrelid, confrelid),
      LATERAL (
        SELECT format('%s ON %s.%s', p, relnamespace::regnamespace, relname)
        FROM unnest('{SELECT,UPDATE,DELETE}'::text[]) p WHERE NOT has_table_privilege(relowner, t.oid, p)
        UNION ALL SELECT 'USAGE ON SCHEMA ' || relnamespace::regnamespace
        WHERE NOT has_schema_privilege(relowner, relnamespace, 'USAGE')) AS lacking (what)
      WHERE contype = 'f' ORDER BY 1
      """;

  /**
   * An object.
   *
   * @param schema empty for a schema or a role
   * @param detail the body of a routine
   */
  record Entry(String schema, String name, String owner, String detail) {
    boolean is(String sorts) {
      return sorts.contains(name.substring(0, 1));
    }

    String stem() {
      return name.split("_", -1)[0];
    }

    int rank() {
      return Integer.parseInt(stem().substring(1));
    }

    /** Returns what ALTER and DROP call its sort. */
    String keyword() {
      return switch (name.substring(0, 1)) {
        case TABLE, COPY -> "TABLE";
        case VIEW -> "VIEW";
        case MATERIALIZED -> "MATERIALIZED VIEW";
        case INDEX -> "INDEX";
        case SEQUENCE -> "SEQUENCE";
        case ENUM -> "TYPE";
        case DOMAIN -> "DOMAIN";
        case FUNCTION, TRIGGER_FUNCTION -> "FUNCTION";
        case PROCEDURE -> "PROCEDURE";
        case TRIGGER -> "TRIGGER";
        case SCHEMA -> "SCHEMA";
        default -> "ROLE";
      };
    }

    @Override
    public String toString() {
      return schema.isEmpty() ? name : schema + "." + name;
    }
  }

  static Catalog of(JdbcSession session) {
    return new Catalog(
        session.query(QUERY).stream()
            .map(row -> new Entry(row.get(0), row.get(1), row.get(2), row.get(3)))
            .toList(),
        session.query(GRANTS_FOR_KEYS).stream().map(List::getFirst).toList());
  }

  /** Returns the objects of some sorts, oldest first. */
  List<Entry> all(String sorts) {
    return entries.stream().filter(entry -> entry.is(sorts)).toList();
  }
}
