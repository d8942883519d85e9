package dev.lockstep.sql.routine.variable;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.Domain;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ArrayText;
import dev.lockstep.sql.runtime.value.ArrayType;
import dev.lockstep.sql.runtime.value.Coercion;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.runtime.value.ParameterCoercion;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.TypeNames;
import java.sql.SQLException;
import java.util.HexFormat;

/**
 * The type of a scalar variable, parameter or field.
 *
 * @param name the type as CAST takes it, for a domain its base type; null if values are unchecked
 * @param domain the name of the domain whose checks apply, or null
 * @param isKey whether it is the type of a serial key, which may be declared narrower than bigint
 */
public record VariableType(ColumnType column, String name, String domain, boolean isKey) {

  public static final VariableType BOOLEAN = of(ColumnType.BOOLEAN);
  public static final VariableType INTEGER = of(ColumnType.INTEGER);
  public static final VariableType BIGINT = of(ColumnType.BIGINT);
  public static final VariableType KEY = new VariableType(BIGINT.column, BIGINT.name, null, true);
  public static final VariableType TEXT = of(ColumnType.TEXT);

  public static VariableType of(ColumnType type) {
    return new VariableType(type, type.equals(ColumnType.ANY) ? null : type.sql(), null, false);
  }

  /** Looks up a type by the name that a client wrote. */
  public static VariableType of(String written, Catalog catalog)
      throws StatementException, SQLException {
    Domain domain = catalog.types().domainNamedBy(written);
    if (domain != null) {
      VariableType base = of(domain.baseType(), catalog);
      return new VariableType(base.column, base.name, written, false);
    }
    ColumnType type =
        TypeNames.resolve(written.matches("(?i)char(acter)?") ? "CHAR(1)" : written, catalog);
    if (!type.equals(ColumnType.ANY)) {
      return of(type);
    }
    return switch (SqlNames.upper(written)) {
      case "NAME", "MACADDR", "XML" -> TEXT;
      case "REGCLASS", "REGTYPE" -> new VariableType(TEXT.column, written, null, false);
      case "BLOB" -> of(type);

      default ->
          throw Refusal.of(SqlState.UNDEFINED_OBJECT, "type \"" + written + "\" does not exist");
    };
  }

  public static VariableType ofColumn(CatalogTable table, CatalogTable.Column column) {
    return column.rowid() ? KEY : of(ColumnType.ofColumn(column.declaration(), table.strict()));
  }

  /** Drops length and scale, as PostgreSQL does for parameters and results. */
  public VariableType withoutModifiers() {
    return domain == null ? of(unlimited(column)) : this;
  }

  private static ColumnType unlimited(ColumnType type) {
    return switch (type.kind()) {
      case DECIMAL -> ColumnType.NUMERIC;
      case TEXT -> ColumnType.TEXT;
      case TIME, TIMESTAMP ->
          new ColumnType(type.kind(), type.size(), ColumnType.TIMESTAMP.scale(), type.variant());
      case CUSTOM ->
          type.custom() instanceof ArrayType array
              ? ColumnType.of(ArrayType.of(unlimited(array.element())))
              : type;
      case BOOLEAN, INTEGER, REAL, DATE, UUID, ANY -> type;
    };
  }

  /** Tells the binder that a value has this type. */
  public String typed(String sql) {
    return name == null
        ? "(" + sql + ")"
        : "CAST(" + sql + " AS " + (isKey ? TypeNames.KEY : name) + ")";
  }

  /** Returns one of SQLite's values as a constant of this type. */
  public String constant(Object stored) {
    if (stored instanceof byte[] bytes) {
      return typed("x'" + HexFormat.of().formatHex(bytes) + "'");
    } else if (stored instanceof String text) {
      return typed(Words.string(withOffsets(text, column)));
    }
    boolean isReal = stored instanceof Double && column.kind() == ColumnType.Kind.REAL;
    return typed(isReal ? Words.string(stored.toString()) : String.valueOf(stored));
  }

  /** Adds the offset without which a stored instant would be read in the session's time zone. */
  private static String withOffsets(String stored, ColumnType type) {
    if (type.variant() == ColumnType.Variant.WITH_ZONE) {
      return stored.endsWith("infinity") ? stored : stored + "+00";
    } else if (type.custom() instanceof ArrayType array
        && array.element().variant() == ColumnType.Variant.WITH_ZONE) {
      try {
        return ArrayText.format(
            ArrayText.parse(stored).stream()
                .map(item -> item == null ? null : withOffsets(item, array.element()))
                .toList());
      } catch (InvalidValueException e) {
        throw new IllegalArgumentException("not a stored array of instants", e);
      }
    }
    return stored;
  }

  /** Returns the type of a name that stands for such a variable. */
  public SqlType sqlType() {
    return SqlType.of(column).with(SqlType.Trait.KEY, isKey);
  }

  /** Whether a variable of this type holds an object's name, even if it gets the number. */
  private static boolean namesObject(String type) {
    return type.matches("(?i)regclass|regtype");
  }

  /** Whether a value is an object's number, and a variable of this type needs the name. */
  public static boolean needsName(String type, Object stored) {
    return namesObject(type) && stored instanceof String text && text.matches("\\d+");
  }

  /** Converts a value as an assignment does, which unlike a cast never cuts a text short. */
  public String assigned(String sql) {
    String value = sql;
    if (column.kind() == ColumnType.Kind.TEXT && column.size() != ColumnType.UNLIMITED) {
      value = "lockstep_as(CAST(%s AS TEXT), '%s')".formatted(sql, name);
    } else if (column.custom() instanceof ArrayType array
        && array.element().kind() == ColumnType.Kind.TEXT
        && array.element().size() != ColumnType.UNLIMITED) {
      value =
          Coercion.call("CAST(" + sql + " AS TEXT[])", array, ParameterCoercion.Use.ASSIGN, null);
    }
    if (name != null && namesObject(name)) {
      return "CAST(" + typed(value) + " AS TEXT)";
    }
    return domain == null ? typed(value) : "CAST(" + value + " AS " + domain + ")";
  }
}
