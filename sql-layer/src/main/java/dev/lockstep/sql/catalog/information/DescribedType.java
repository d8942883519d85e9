package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.Sequence;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.EnumType;
import dev.lockstep.sql.runtime.value.IntervalType;
import dev.lockstep.sql.runtime.value.StoredTypeName;
import dev.lockstep.sql.runtime.value.TypeDefinition;
import dev.lockstep.sql.runtime.value.TypeRegistry;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import dev.lockstep.sql.type.TypeNames;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A type in PostgreSQL's words. A size that the type lacks is null.
 *
 * @param internalName such as {@code int4}, or {@code _int4} for an array
 * @param sizes the numbers in the declaration's parentheses
 */
public record DescribedType(String internalName, ColumnType type, List<Integer> sizes) {
  /** The types of {@code pg_catalog} that have no {@link TypeDefinition}. */
  private static final String STANDARD =
      "bool int2 int4 int8 float4 float8 numeric text varchar bpchar date time timestamp"
          + " timestamptz uuid macaddr xml";

  static final List<String> BUILT_IN =
      Stream.concat(
              Stream.of(STANDARD.split(" ")),
              TypeRegistry.ALL.stream()
                  .filter(type -> type.extension() == null)
                  .map(type -> SqlNames.lower(type.name())))
          .toList();

  private static final String USER_DEFINED = "USER-DEFINED";
  private static final Pattern SIZES = Pattern.compile("\\(\\s*(\\d{1,9})(?:\\s*,\\s*(\\d{1,9}))?");

  /** PostgreSQL adds the size of a value's header to the modifier of a type of variable length. */
  private static final int HEADER_BYTES = 4;

  private static final int FLOAT_BITS = 24;
  private static final int DOUBLE_BITS = 53;

  static DescribedType of(String declaration) {
    ColumnType type = ColumnType.of(declaration);
    String shown = SqlNames.lower(StoredTypeName.shown(declaration));
    Matcher sizes = SIZES.matcher(shown);
    return new DescribedType(
        internalName(type, shown),
        type,
        sizes.find()
            ? Stream.of(sizes.group(1), sizes.group(2))
                .filter(Objects::nonNull)
                .map(Integer::valueOf)
                .toList()
            : List.of());
  }

  /** Describes a type in a routine's signature, where it may also be a domain or a table's row. */
  public static DescribedType ofRoutine(String type, Catalog catalog) throws SQLException {
    String written = TypeNames.withBrackets(type, catalog);
    Words words = Words.of(written);
    String name = SqlNames.lower(words.unquoted(0));
    String dimension = written.endsWith("]") || words.are(words.size() - 1, "ARRAY") ? "_" : "";
    if (catalog.types().contains(name) || catalog.isUsed(name)) {
      return new DescribedType(dimension + name, ColumnType.ANY, List.of());
    }
    return of(written.replace("\"", "").replaceFirst("(?i)\\sARRAY\\b", "[]"));
  }

  private static String internalName(ColumnType type, String declared) {
    if (declared.contains("[")) {
      return "_" + of(declared.substring(0, declared.indexOf('[')).strip()).internalName;
    }
    return switch (type.kind()) {
      case BOOLEAN -> "bool";
      case INTEGER -> "int" + type.size() / Byte.SIZE;
      case DECIMAL -> "numeric";
      case REAL -> declared.matches("real|float4") ? "float4" : "float8";
      case TEXT ->
          declared.contains("var") ? "varchar" : declared.contains("char") ? "bpchar" : "text";
      case TIMESTAMP ->
          type.variant() == ColumnType.Variant.WITH_ZONE ? "timestamptz" : "timestamp";
      case DATE, TIME, UUID -> SqlNames.lower(type.kind().name());
      case CUSTOM, ANY ->
          declared.matches("(blob|bytea)\\s*(\\(.*)?")
              ? "bytea"
              : declared.isEmpty() ? "any" : declared;
    };
  }

  String name() {
    TypeDefinition definition = TypeRegistry.named(internalName);
    if (definition != null) {
      return definition.extension() == null ? internalName : USER_DEFINED;
    }
    return switch (internalName) {
      case "bool" -> "boolean";
      case "int2" -> "smallint";
      case "int4" -> "integer";
      case "int8" -> "bigint";
      case "float4" -> "real";
      case "float8" -> "double precision";
      case "varchar" -> "character varying";
      case "bpchar" -> "character";
      case "time", "timestamp" -> internalName + " without time zone";
      case "timestamptz" -> "timestamp with time zone";
      case "numeric",
          "text",
          "date",
          "uuid",
          "macaddr",
          "xml",
          "oid",
          "point",
          "record",
          "trigger",
          "void",
          "tsvector" ->
          internalName;
      default -> isArray() ? "ARRAY" : USER_DEFINED;
    };
  }

  String nameInCast() {
    if (isArray()) {
      return element().nameInCast() + "[]";
    }
    return name().equals(USER_DEFINED) || internalName.equals("bpchar") ? internalName : name();
  }

  /** Returns what identifies the type in the {@link CatalogViews}. */
  String oid() {
    if (type.custom() instanceof EnumType named) {
      return Sequence.spelled(named.name());
    }
    if (isArray()) {
      return element().oid() + "[]";
    }
    return internalName.equals("bpchar") ? name() : nameInCast();
  }

  boolean isArray() {
    return internalName.startsWith("_");
  }

  /** Returns the sizes in one number, as in {@code atttypmod}. It is -1 if there are none. */
  int modifier() {
    if (sizes.isEmpty()) {
      return -1;
    }
    return switch (element().internalName) {
      case "varchar", "bpchar" -> sizes.get(0) + HEADER_BYTES;
      case "numeric" ->
          (sizes.get(0) << Short.SIZE) + (sizes.size() > 1 ? sizes.get(1) : 0) + HEADER_BYTES;
      case "time", "timestamp", "timestamptz" -> sizes.get(0);
      default -> -1;
    };
  }

  /** Returns PostgreSQL's letter for a built-in type's category. */
  String category() {
    TypeDefinition definition = TypeRegistry.named(internalName);
    if (definition != null) {
      return String.valueOf(definition.category());
    }
    return switch (internalName) {
      case "bool" -> "B";
      case "int2", "int4", "int8", "float4", "float8", "numeric" -> "N";
      case "text", "varchar", "bpchar" -> "S";
      case "date", "time", "timestamp", "timestamptz" -> "D";

      default -> "U";
    };
  }

  String schema() {
    return element().name().equals(USER_DEFINED) ? View.SCHEMA : "pg_catalog";
  }

  private DescribedType element() {
    return new DescribedType(internalName.replaceFirst("^_", ""), type, sizes);
  }

  Integer length() {
    return type.kind() == ColumnType.Kind.TEXT ? limit(type.size()) : null;
  }

  Integer precision() {
    return switch (type.kind()) {
      case INTEGER, DECIMAL -> limit(type.size());
      case REAL -> internalName.equals("float4") ? FLOAT_BITS : DOUBLE_BITS;
      default -> null;
    };
  }

  Integer radix() {
    return switch (type.kind()) {
      case INTEGER, REAL -> 2;
      case DECIMAL -> 10;
      default -> null;
    };
  }

  Integer scale() {
    return radix() == null ? null : limit(type.scale());
  }

  Integer secondDigits() {
    return switch (type.kind()) {
      case DATE -> 0;
      case TIME, TIMESTAMP -> type.scale();
      case CUSTOM ->
          type.custom() == IntervalType.INTERVAL ? (Integer) ColumnType.TIMESTAMP.scale() : null;
      default -> null;
    };
  }

  private static Integer limit(int size) {
    return size == ColumnType.UNLIMITED ? null : size;
  }
}
