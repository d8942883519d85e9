package dev.lockstep.importer.foreign;

import dev.lockstep.importer.dialect.DumpName;
import dev.lockstep.importer.dialect.DumpTokens;
import dev.lockstep.importer.foreign.DumpType.Notation;
import dev.lockstep.importer.shared.TargetSettings;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.TypeName;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.Objects;

/** Maps the built-in types of PostgreSQL and MySQL to those of Lockstep. */
final class DumpTypes {

  private DumpTypes() {}

  /** Returns the type of a cast or typed literal, as the attributes of a nameless column. */
  static DumpColumn ofCast(Expression cast, DumpContext context, String defaultSchema) {
    DumpColumn holder = new DumpColumn("");
    try {
      setPostgres(
          new SqlParser(cast.name(), Dialect.DUMP).parseType(), holder, context, defaultSchema);
    } catch (StatementException e) {
      holder.type = DumpType.textInPlaceOf(cast.name());
    }
    return holder;
  }

  /**
   * Gives a column the type that stands for one of PostgreSQL.
   *
   * @param defaultSchema the schema of a domain or enum whose name has none
   */
  static void setPostgres(
      TypeName declared, DumpColumn column, DumpContext context, String defaultSchema) {
    String type =
        SqlNames.lower(declared.name())
            .replaceFirst("(?: precision| without time zone|(?<=^interval) .*)$", "")
            .replace(" with time zone", "tz");
    String size =
        declared.modifiers().isEmpty() ? "" : "(" + String.join(",", declared.modifiers()) + ")";
    DumpColumn userType =
        context
            .schema()
            .types
            .get(
                new DumpName(
                    Objects.requireNonNullElse(declared.schema(), defaultSchema), declared.name()));
    if (declared.dimensions() > 0) {
      column.type = DumpType.textInPlaceOf(type + "[]");
    } else if (userType != null) {
      column.inherit(userType);
    } else {
      column.type = postgres(type, size);
      column.collation =
          switch (type) {
            case "citext" -> "NOCASE";
            // Use SQLite's RTRIM collation, because PostgreSQL pads CHAR values with spaces and
            // ignores the padding in comparisons.
            case "character", "char", "bpchar" -> "RTRIM";
            default -> "";
          };
    }
  }

  private static DumpType postgres(String type, String size) {
    return switch (type) {
      case "smallint", "int2", "smallserial", "serial2" -> DumpType.of("SMALLINT");
      case "integer", "int", "int4", "serial", "serial4" -> DumpType.of("INTEGER");
      case "bigint", "int8", "bigserial", "serial8" -> DumpType.of("BIGINT");
      case "numeric", "decimal" -> DumpType.of("NUMERIC" + size);
      case "money" -> DumpType.of("NUMERIC(19,2)");
      case "real", "float4" -> DumpType.of("REAL");
      case "double", "float8", "float" -> DumpType.of("DOUBLE");
      case "boolean", "bool" -> DumpType.of("BOOLEAN");
      case "date", "time", "timestamp", "uuid" -> DumpType.of(SqlNames.upper(type) + size);
      case "timestamptz" -> DumpType.of("TIMESTAMP" + size).written(Notation.INSTANT);
      case "character varying", "char varying", "varchar" -> DumpType.of("VARCHAR" + size);
      case "character", "char" -> DumpType.of("CHAR" + size);
      case "text", "citext", "name", "bpchar" -> DumpType.TEXT;
      case "bytea" -> DumpType.of("BLOB");
      case "oid", "lo" -> DumpType.of("BLOB").written(Notation.LARGE_OBJECT);
      default -> DumpType.textInPlaceOf(type);
    };
  }

  /** Parses a MySQL type declaration, and sets the column's type accordingly. */
  static void readMySql(DumpTokens in, DumpColumn column, TargetSettings target) {
    in.skip("NATIONAL");
    String type = in.keyword();
    type = in.skip("VARYING") ? "VARCHAR" : type;
    in.skip("PRECISION");
    if (type.equals("ENUM")) {
      // Allow the empty string too, which MySQL stores in an ENUM column in place of an invalid
      // value.
      column.setLabels("'', " + in.group());
      return;
    }
    String size = size(in);
    in.skip("SIGNED");
    column.isUnsigned = in.skip("UNSIGNED");
    // Such a column holds instants, which PostgreSQL's kind would take for local times.
    type = type.equals("TIMESTAMP") && target.isStandardMode() ? "TIMESTAMPTZ" : type;
    column.type = mySql(type, size, column.isUnsigned);
  }

  private static DumpType mySql(String type, String size, boolean isUnsigned) {
    return switch (type) {
      case "BOOL", "BOOLEAN" -> DumpType.of("BOOLEAN");
      case "BIT" ->
          DumpType.of(size.isEmpty() || size.equals("(1)") ? "BOOLEAN" : "BIGINT")
              .written(Notation.BITS);
      case "TINYINT" -> DumpType.of(size.equals("(1)") ? "BOOLEAN" : "INTEGER");
      case "SMALLINT", "YEAR" -> DumpType.of(isUnsigned ? "INTEGER" : "SMALLINT");
      case "MEDIUMINT" -> DumpType.of("INT");
      case "INT", "INTEGER" -> DumpType.of(isUnsigned ? "BIGINT" : "INT");
      case "BIGINT", "SERIAL" -> DumpType.of("BIGINT");
      case "DEC", "FIXED" -> DumpType.of("DECIMAL" + size);
      case "DECIMAL",
          "NUMERIC",
          "FLOAT",
          "DOUBLE",
          "REAL",
          "DATE",
          "TIME",
          "DATETIME",
          "UUID",
          "CHAR",
          "CHARACTER",
          "VARCHAR",
          "NCHAR",
          "NVARCHAR" ->
          DumpType.of(type + size);
      case "TIMESTAMP", "TIMESTAMPTZ" -> DumpType.of(type + size).written(Notation.INSTANT);
      case "TINYTEXT", "TEXT", "MEDIUMTEXT", "LONGTEXT" -> DumpType.TEXT;
      case "BINARY", "VARBINARY", "TINYBLOB", "BLOB", "MEDIUMBLOB", "LONGBLOB" ->
          DumpType.of("BLOB");
      default ->
          type.matches("GEOM.*|(?:MULTI)?(?:POINT|LINESTRING|POLYGON)|VECTOR")
              ? DumpType.of("BLOB").withCaveat(SqlNames.lower(type) + " became BLOB")
              : DumpType.textInPlaceOf(SqlNames.lower(type));
    };
  }

  private static String size(DumpTokens in) {
    return in.isAt("(") ? "(" + in.group().toString().replace(" ", "") + ")" : "";
  }
}
