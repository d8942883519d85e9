package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.Domain;
import dev.lockstep.sql.runtime.value.ArrayType;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.EnumType;
import dev.lockstep.sql.runtime.value.IntervalType;
import dev.lockstep.sql.runtime.value.StoredTypeName;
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
  private static final String USER_DEFINED = "USER-DEFINED";
  private static final Pattern SIZES = Pattern.compile("\\(\\s*(\\d{1,9})(?:\\s*,\\s*(\\d{1,9}))?");

  private static final Pattern SINGLE_PRECISION =
      Pattern.compile("real|float4|float\\s*+\\(\\s*+(1?\\d|2[0-4])\\s*+\\)");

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

  /** Describes a type as a client writes it. */
  static DescribedType ofWritten(String type) {
    return of(type.replace("\"", "").replaceFirst("(?i)\\sARRAY\\b", "[]"));
  }

  static DescribedType baseOf(Domain domain) {
    return ofWritten(domain.baseType());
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
    return ofWritten(written);
  }

  private static String internalName(ColumnType type, String declared) {
    if (declared.contains("[")) {
      return "_" + of(declared.substring(0, declared.indexOf('[')).strip()).internalName;
    }
    return switch (type.kind()) {
      case BOOLEAN -> "bool";
      case INTEGER -> "int" + type.size() / Byte.SIZE;
      case DECIMAL -> "numeric";
      case REAL -> SINGLE_PRECISION.matcher(declared).matches() ? "float4" : "float8";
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

  /** Returns null for an array, and for a type of the user or of an extension. */
  BuiltInType builtIn() {
    return type.custom() instanceof EnumType ? null : BuiltInType.named(internalName);
  }

  /** Returns the name in {@code data_type}. */
  String name() {
    return isArray() ? "ARRAY" : builtIn() == null ? USER_DEFINED : builtIn().sqlName();
  }

  String nameInCast() {
    if (isArray()) {
      return element().nameInCast() + "[]";
    }
    return name().equals(USER_DEFINED) || internalName.equals("bpchar") ? internalName : name();
  }

  boolean isArray() {
    return internalName.startsWith("_") && !(type.custom() instanceof EnumType);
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

  /** Returns the type of an array's elements, and any other type itself. */
  DescribedType element() {
    ColumnType element = type.custom() instanceof ArrayType array ? array.element() : type;
    return isArray() ? new DescribedType(internalName.substring(1), element, sizes) : this;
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
