package dev.lockstep.jdbc.metadata;

import java.sql.DatabaseMetaData;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * A column type as listed by {@link DatabaseMetaData#getTypeInfo}. SQLite accepts any type name;
 * these are the names that the driver interprets.
 *
 * @param name the name used in declarations
 * @param parameters the type's parameters, such as "length", or null
 * @param prefix the prefix of a literal, or null
 */
record TypeInfo(String name, String parameters, String prefix) {
  /**
   * The types of both SQL modes. If several share a JDBC type, the closest match comes first:
   * VARCHAR before TEXT, for example.
   */
  private static final List<TypeInfo> ALL =
      List.of(
          new TypeInfo("BOOLEAN", null, null),
          new TypeInfo("TINYINT", null, null),
          new TypeInfo("BIGINT", null, null),
          new TypeInfo("BLOB", null, "X'"),
          new TypeInfo("VARBINARY", "length", "X'"),
          new TypeInfo("BINARY", "length", "X'"),
          new TypeInfo("CHAR", "length", "'"),
          new TypeInfo("NUMERIC", "precision,scale", null),
          new TypeInfo("DECIMAL", "precision,scale", null),
          new TypeInfo("INTEGER", null, null),
          new TypeInfo("SMALLINT", null, null),
          new TypeInfo("DOUBLE", null, null),
          new TypeInfo("REAL", null, null),
          new TypeInfo("VARCHAR", "length", "'"),
          new TypeInfo("TEXT", null, "'"),
          new TypeInfo("NCHAR", "length", "'"),
          new TypeInfo("NVARCHAR", "length", "'"),
          new TypeInfo("DATE", null, "'"),
          new TypeInfo("TIME", null, "'"),
          new TypeInfo("TIMESTAMP", null, "'"),
          new TypeInfo("DATETIME", null, "'"),
          new TypeInfo("CLOB", null, "'"),
          new TypeInfo("TIMESTAMP WITH TIME ZONE", null, "'"));

  /** The further types of the standard SQL mode. */
  private static final List<TypeInfo> STANDARD =
      Stream.concat(
              Stream.of(
                  "UUID", "JSON", "JSONB", "TIMESTAMPTZ", "BYTEA", "CITEXT", "INTERVAL", "TEXT[]"),
              PostgresTypeInfo.OBJECTS.stream().map(name -> name.toUpperCase(Locale.ROOT)))
          .map(name -> new TypeInfo(name, null, "'"))
          .toList();

  /**
   * Returns the rows of {@code getTypeInfo}, ordered by JDBC type and then by how closely each type
   * matches its JDBC type.
   */
  static List<Object[]> rows(boolean standardMode) {
    return Stream.concat(ALL.stream(), standardMode ? STANDARD.stream() : Stream.empty())
        .map(type -> type.row(standardMode))
        .sorted(Comparator.comparing(row -> (Long) row[1]))
        .toList();
  }

  private DeclaredType declared() {
    if (PostgresTypeInfo.OBJECTS.contains(name.toLowerCase(Locale.ROOT))) {
      return DeclaredType.object(name);
    }
    return name.equals("TEXT[]")
        ? DeclaredType.of("TEXT").asArray()
        : StandardTypes.asDeclared(name);
  }

  private Object[] row(boolean standardMode) {
    DeclaredType type = declared();
    boolean decimal = parameters != null && parameters.endsWith("scale");
    boolean roundsSeconds = standardMode && type.hasSeconds();
    // SQLite's mode puts no limit on a declared scale.
    long decimalScale = standardMode ? StandardTypes.DECIMAL_DIGITS : Short.MAX_VALUE;
    return new Object[] {
      name,
      (long) type.jdbcType(),
      (long) (standardMode && decimal ? StandardTypes.DECIMAL_DIGITS : type.size()),
      prefix,
      prefix == null ? null : "'",
      roundsSeconds ? "precision" : parameters,
      (long) DatabaseMetaData.typeNullable,
      type.isText() ? 1L : 0L,
      (long) DatabaseMetaData.typeSearchable,
      0L,
      0L,
      name.equals("INTEGER") ? 1L : 0L,
      name,
      0L,
      decimal ? decimalScale : roundsSeconds ? StandardTypes.SECOND_SCALE_MAX : 0L,
      0L,
      0L,
      type.isNumber() ? 10L : null
    };
  }
}
