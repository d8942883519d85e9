package dev.lockstep.sql.pipeline.inference;

import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.List;
import java.util.Objects;

/**
 * The SQL type of an expression.
 *
 * @param declaration a type name such as {@code BIGINT} or {@code VARCHAR(20)}
 * @param family the group of types that inference rules use
 */
public record ValueType(String declaration, Family family) {
  private static final String ANY_NAME = "ANY";

  /** The unknown type, named like SQLite's ANY in STRICT tables. */
  public static final ValueType ANY = new ValueType(ANY_NAME, Family.ANY);

  public static final ValueType NULL = new ValueType(ANY_NAME, Family.NULL);

  /** The type of integers that fit 32 bits. */
  public static final ValueType INTEGER = new ValueType("INTEGER", Family.INTEGER);

  public static final ValueType BIGINT = new ValueType("BIGINT", Family.INTEGER);
  public static final ValueType REAL = new ValueType("REAL", Family.REAL);

  /** INTEGER or REAL, depending on the value. */
  public static final ValueType NUMERIC = new ValueType("NUMERIC", Family.NUMERIC);

  public static final ValueType TEXT = new ValueType("TEXT", Family.TEXT);
  public static final ValueType BLOB = new ValueType("BLOB", Family.BLOB);

  /** The integer types of at most 32 bits. */
  private static final List<String> SMALL_INTEGERS =
      List.of("TINYINT", "SMALLINT", "INT2", "MEDIUMINT", "INT", "INT4", "INTEGER");

  public ValueType {
    Objects.requireNonNull(declaration, "declaration");
    Objects.requireNonNull(family, "family");
  }

  /** Returns the type declared for a column or cast; {@link #ANY} for an empty declaration. */
  public static ValueType declared(String declaration) {
    String stripped = declaration.strip();
    return stripped.isEmpty() ? ANY : new ValueType(stripped, Family.of(stripped));
  }

  /** Returns the type of a table's column. */
  public static ValueType of(CatalogTable.Column column) {
    return column.rowid() ? BIGINT : declared(column.declaration());
  }

  /** Whether the type has a name other than ANY, even one that SQLite does not recognize. */
  public boolean isKnown() {
    return !SqlNames.same(declaration, ANY_NAME);
  }

  /** Returns the common type of this type and another, as for the branches of a CASE. */
  public ValueType or(ValueType other) {
    if (family == Family.NULL || equals(other)) {
      return other;
    }
    if (other.family == Family.NULL) {
      return this;
    }
    if (family.isInteger() && other.family.isInteger()) {
      return isSmall() && other.isSmall() ? INTEGER : BIGINT;
    }
    if (family.isNumber() && other.family.isNumber()) {
      return family == Family.REAL && other.family == Family.REAL ? REAL : NUMERIC;
    }
    if (family != other.family || family == Family.TEMPORAL) {
      return ANY;
    }
    return switch (family) {
      case TEXT -> TEXT;
      case BLOB -> BLOB;
      default -> ANY;
    };
  }

  private boolean isSmall() {
    return family == Family.BOOLEAN || SMALL_INTEGERS.contains(SqlNames.upper(declaration));
  }

  /** Returns this type as used in arithmetic, where SQLite converts text and blobs to numbers. */
  public ValueType number() {
    return switch (family) {
      case BOOLEAN, INTEGER -> BIGINT;
      case REAL -> REAL;
      case NULL -> NULL;
      case NUMERIC, TEXT, BLOB, TEMPORAL, ANY -> NUMERIC;
    };
  }

  /**
   * Returns the result type of {@code + - * / %}: integer if both operands are, real if either is.
   */
  public ValueType computedWith(ValueType other) {
    ValueType left = number();
    ValueType right = other.number();
    if (left.family == Family.NULL || right.family == Family.NULL) {
      return left.family == Family.NULL ? right : left;
    }
    if (left.family == Family.REAL || right.family == Family.REAL) {
      return REAL;
    }
    return left.family == Family.INTEGER && right.family == Family.INTEGER ? BIGINT : NUMERIC;
  }
}
