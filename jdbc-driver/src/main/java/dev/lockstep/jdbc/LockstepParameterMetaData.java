package dev.lockstep.jdbc;

import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.jdbc.metadata.DeclaredType;
import dev.lockstep.jdbc.metadata.StandardTypes;
import dev.lockstep.jdbc.result.SelfWrapper;
import dev.lockstep.protocol.ValueInfo;
import java.sql.ParameterMetaData;
import java.sql.SQLException;
import java.util.List;

/**
 * The types of a statement's parameters, inferred from the columns, operators and functions that
 * they are used with. SQLite itself accepts any value for any parameter.
 */
class LockstepParameterMetaData implements ParameterMetaData, SelfWrapper {
  /** Fetches the parameter types from the cluster. */
  interface Source {
    List<ValueInfo> parameters() throws SQLException;
  }

  private final int count;
  private final Source source;
  private final boolean standardMode;

  /**
   * Creates parameter metadata. Everything except the parameter count is fetched from {@code
   * source} on demand.
   */
  LockstepParameterMetaData(int count, boolean standardMode, Source source) {
    this.standardMode = standardMode;
    this.count = count;
    this.source = source;
  }

  @Override
  public int getParameterCount() {
    return count;
  }

  @Override
  public int isNullable(int parameter) throws SQLException {
    return switch (info(parameter).nullability()) {
      case UNKNOWN -> parameterNullableUnknown;
      case NEVER -> parameterNoNulls;
      case POSSIBLE -> parameterNullable;
    };
  }

  @Override
  public boolean isSigned(int parameter) throws SQLException {
    return type(parameter).isNumber();
  }

  /** Returns the maximum number of digits or characters, or 0 if unlimited or unknown. */
  @Override
  public int getPrecision(int parameter) throws SQLException {
    int size = type(parameter).size();
    return size == Integer.MAX_VALUE ? 0 : size;
  }

  @Override
  public int getScale(int parameter) throws SQLException {
    return type(parameter).scale();
  }

  @Override
  public int getParameterType(int parameter) throws SQLException {
    return type(parameter).jdbcType();
  }

  @Override
  public String getParameterTypeName(int parameter) throws SQLException {
    return type(parameter).name();
  }

  @Override
  public String getParameterClassName(int parameter) throws SQLException {
    return type(parameter).className();
  }

  @Override
  public int getParameterMode(int parameter) throws SQLException {
    check(parameter);
    return parameterModeIn;
  }

  DeclaredType type(int parameter) throws SQLException {
    String declaration = info(parameter).type();
    return standardMode ? StandardTypes.of(declaration) : DeclaredType.of(declaration);
  }

  private ValueInfo info(int parameter) throws SQLException {
    check(parameter);
    List<ValueInfo> known = source.parameters();
    return parameter <= known.size() ? known.get(parameter - 1) : ValueInfo.UNKNOWN;
  }

  private void check(int parameter) throws SQLException {
    if (parameter < 1 || parameter > count) {
      throw DriverSqlState.INDEX_OUT_OF_RANGE.exception(
          "parameter " + parameter + " of " + count + ", counted from 1");
    }
  }
}
