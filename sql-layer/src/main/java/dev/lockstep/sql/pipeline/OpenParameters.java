package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.pipeline.ParameterPlaces.Place;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.runtime.value.Decimals;
import dev.lockstep.sql.runtime.value.ParameterCheck;
import java.math.BigDecimal;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;

/**
 * The {@linkplain ParameterPlaces open parameters} of a text. Their bound types are written into
 * the text as casts, so every later stage and every cache sees an ordinary statement. Immutable.
 */
public final class OpenParameters {
  private static final String NUMERIC = "NUMERIC";

  /** In {@code SET qty = qty + ?}, the conversion to the column's type is exact for these. */
  private static final Set<String> TYPES_THAT_ADAPT =
      Set.of("BOOLEAN", "SMALLINT", "INTEGER", "BIGINT", NUMERIC, "UUID", "BYTEA");

  private final List<Place> places;
  private final int parameterCount;

  private OpenParameters(ParameterPlaces found) {
    this.places = found.open();
    this.parameterCount = found.parameterCount();
  }

  /** Takes time proportional to the length of the text. */
  public static OpenParameters of(String sql) {
    return new OpenParameters(new ParameterPlaces(sql));
  }

  int size() {
    return places.size();
  }

  /**
   * Casts each open parameter to its bound type. Returns the text itself if there is none.
   *
   * @param sql the text for which this object was made
   * @param types the name of each parameter's type, or null for a value without one
   */
  public String typed(String sql, List<String> types) {
    return cast(sql, types, index -> NUMERIC);
  }

  /**
   * Like {@link #typed}, but gives each decimal the scale of its values, if they agree on one. Only
   * such a decimal can become a text.
   */
  public String typedWithScales(String sql, List<String> types, List<Object[]> rows) {
    return cast(sql, types, index -> decimalType(rows, index));
  }

  /** Whether the cast of an open parameter makes a translation convert a text beside it. */
  public boolean convertsText(AnalyzedStatement typed) {
    for (ParameterCheck check : typed.mode().checks()) {
      if (check.rule() == ParameterCheck.Rule.CAST_CONVERTS_TEXT
          && places.stream().anyMatch(place -> check.numbers().contains(place.number()))) {
        return true;
      }
    }
    return false;
  }

  private String cast(String sql, List<String> types, IntFunction<String> decimalTypes) {
    if (places.isEmpty() || types.size() != parameterCount) {
      return sql;
    }
    StringBuilder text = null;
    int copied = 0;
    for (Place place : places) {
      int index = place.number() - 1;
      String type = types.get(index);
      if (type == null || (place.updatesColumn() && TYPES_THAT_ADAPT.contains(type))) {
        continue;
      }
      text = text == null ? new StringBuilder(sql.length() + 32 * places.size()) : text;
      text.append(sql, copied, place.token().start())
          .append(" CAST(")
          .append(sql, place.token().start(), place.token().end())
          .append(" AS ")
          .append(type.equals(NUMERIC) ? decimalTypes.apply(index) : type)
          .append(')');
      copied = place.token().end();
      if (place.resultEnd() > 0) {
        // PostgreSQL would name the result of a cast after its type.
        text.append(sql, copied, place.resultEnd()).append(" AS \"?column?\"");
        copied = place.resultEnd();
      }
    }
    return text == null ? sql : text.append(sql, copied, sql.length()).toString();
  }

  private static String decimalType(List<Object[]> rows, int index) {
    int scale = -1;
    for (Object[] row : rows) {
      if (row[index] instanceof BigDecimal value) {
        int own = Math.max(0, value.scale());
        if (own > Decimals.DIGITS_MAX || (scale >= 0 && scale != own)) {
          return NUMERIC;
        }
        scale = own;
      } else if (row[index] != null) {
        return NUMERIC;
      }
    }
    return "DECIMAL(" + Decimals.DIGITS_MAX + "," + Math.max(0, scale) + ")";
  }
}
