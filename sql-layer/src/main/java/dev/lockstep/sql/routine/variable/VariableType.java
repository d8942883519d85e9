package dev.lockstep.sql.routine.variable;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.Domain;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ArrayType;
import dev.lockstep.sql.runtime.value.Coercion;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.ParameterCoercion;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.TypeNames;
import java.sql.SQLException;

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

  /** Returns the type of a name that stands for such a variable. */
  public SqlType sqlType() {
    return SqlType.of(column).with(SqlType.Trait.KEY, isKey);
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
    return domain == null ? typed(value) : "CAST(" + value + " AS " + domain + ")";
  }
}
