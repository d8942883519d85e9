package dev.lockstep.cli.dump;

import dev.lockstep.sql.catalog.SchemaObject.Kind;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.StoredTypeName;
import dev.lockstep.sql.syntax.TypeName;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Spells the types of columns, for Lockstep and for PostgreSQL. */
final class ColumnTypes {
  /** The types that Lockstep enforces, as far as PostgreSQL has the same names for them. */
  private static final Pattern COMMON =
      Pattern.compile(
          "(?i)smallint|int|integer|bigint|int[248]|real|float[48]|double precision|bool|boolean"
              + "|text|citext|date|uuid|(?:float|numeric|decimal|(?:var|bp)?char"
              + "|character(?: varying)?|timestamptz) ?(?:\\([\\d, ]+\\))?"
              + "|time(?:stamp)? ?(?:\\(\\d\\))?(?: with(?:out)? time zone)?");

  private static final Pattern SERIAL = Pattern.compile("(?i)(?:small|big)?serial[248]?");

  private final Set<String> userTypes = new TreeSet<>(SqlNames.ORDER);

  ColumnTypes(DumpedSchema schema) {
    for (DumpedObject type : schema.all(Kind.TYPE)) {
      userTypes.add(Words.of(type.written()).unquoted(2));
    }
  }

  static boolean isSerial(DumpedTable.Column column) {
    return SERIAL.matcher(column.written().type().text()).matches();
  }

  /** Whether a type such as BLOB becomes a BYTEA in PostgreSQL. */
  static boolean isBinary(String declaration) {
    String name = SqlNames.upper(StoredTypeName.shown(declaration));
    return name.contains("BLOB") || name.contains("BINARY");
  }

  /** Whether a column has no type, and so becomes a TEXT in PostgreSQL. */
  static boolean isUntyped(String declaration) {
    return declaration.isEmpty() || SqlNames.same(declaration, "ANY");
  }

  /** Returns the serial type of the size of an integer type. */
  static String serial(String integer) {
    return switch (ColumnType.of(integer).size()) {
      case Short.SIZE -> "SMALLSERIAL";
      case Integer.SIZE -> "SERIAL";
      default -> "BIGSERIAL";
    };
  }

  /** Returns a column's type without its numbering. It is empty if the column has none. */
  String of(DumpedTable table, DumpedTable.Column column, boolean forPostgres) {
    TypeName type = column.written().type();
    String userType = userTypeOf(table, column);
    if (userType != null) {
      return userType;
    } else if (isSerial(column)) {
      return ColumnType.of(type.text()).sql();
    } else if (StoredTypeName.isStored(type.text())) {
      return StoredTypeName.shown(type.text());
    }
    return forPostgres && type.dimensions() == 0 ? inPostgres(type.text()) : type.text();
  }

  /** Returns the column's enum, array of an enum, or domain; or else null. */
  private String userTypeOf(DumpedTable table, DumpedTable.Column column) {
    TypeName type = column.written().type();
    // A table without a written text has its domains only in the comments of its checks.
    String stored =
        table.stored().text(table.stored().columns().get(table.columns().indexOf(column)).span());
    String shown = StoredTypeName.shown(type.text());
    for (String name : userTypes) {
      if (stored.contains(" " + StoredTypeName.of("DOMAIN", name) + " */") || shown.equals(name)) {
        return SqlNames.quoted(name);
      }
    }
    for (String name : userTypes) {
      if (SqlNames.same(name, type.name()) || shown.equals(name + "[]")) {
        return SqlNames.quoted(name) + (shown.endsWith("]") || type.dimensions() > 0 ? "[]" : "");
      }
    }
    return null;
  }

  private static String inPostgres(String written) {
    if (COMMON.matcher(written).matches()) {
      return written;
    }
    ColumnType type = ColumnType.of(written);
    if (type.kind() == ColumnType.Kind.REAL) {
      return "DOUBLE PRECISION";
    } else if (type.kind() != ColumnType.Kind.ANY) {
      return type.sql();
    } else if (isBinary(written)) {
      return "BYTEA";
    }
    return isUntyped(written) ? "TEXT" : written;
  }
}
