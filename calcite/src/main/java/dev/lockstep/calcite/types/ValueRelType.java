package dev.lockstep.calcite.types;

import dev.lockstep.sql.pipeline.inference.ValueType;
import org.apache.calcite.rel.type.RelDataTypeFamily;
import org.apache.calcite.rel.type.RelDataTypeImpl;
import org.apache.calcite.sql.type.SqlTypeFamily;
import org.apache.calcite.sql.type.SqlTypeName;

/**
 * Wraps a {@link ValueType} as a Calcite type, so that it passes through Calcite's validator
 * unchanged.
 */
final class ValueRelType extends RelDataTypeImpl {
  private final ValueType type;
  private final boolean nullable;

  ValueRelType(ValueType type, boolean nullable) {
    this.type = type;
    this.nullable = nullable;
    computeDigest();
  }

  ValueType type() {
    return type;
  }

  @Override
  public boolean isNullable() {
    return nullable;
  }

  /**
   * Always returns BIGINT, whatever the real type is. Calcite casts the columns of a JOIN … USING,
   * so it needs some type name that is valid in a CAST.
   */
  @Override
  public SqlTypeName getSqlTypeName() {
    return SqlTypeName.BIGINT;
  }

  /** Returns ANY, because SQLite can compare values of all types with each other. */
  @Override
  public RelDataTypeFamily getFamily() {
    return SqlTypeFamily.ANY;
  }

  @Override
  protected void generateTypeString(StringBuilder out, boolean withDetail) {
    out.append(type.family()).append(' ').append(type.declaration());
  }
}
