package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.pipeline.ParameterPlaces.Place;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.ModeEffects;
import dev.lockstep.sql.runtime.value.Decimals;
import dev.lockstep.sql.runtime.value.ParameterCheck;
import dev.lockstep.sql.runtime.value.WideDecimal;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The {@linkplain ParameterPlaces open parameters} of a text. Their bound types are written into
 * the text as casts, so every later stage and every cache sees an ordinary statement. Immutable.
 */
public final class OpenParameters {
  private static final String NUMERIC = "NUMERIC";

  /** In {@code SET qty = qty + ?}, the conversion to the column's type is exact for these. */
  private static final Set<String> TYPES_THAT_ADAPT =
      Set.of("BOOLEAN", "SMALLINT", "INTEGER", "BIGINT", NUMERIC, "UUID", "BYTEA");

  /**
   * The casts that are needed only where a value becomes JSON. Elsewhere such a value adapts to its
   * place, which may know the type better: an ANYARRAY can be an array of an enum.
   */
  private static final Map<String, String> CASTS_FOR_JSON =
      Map.of("JSON", "JSON", "JSONB", "JSONB", "JSON[]", "JSON[]", "ANYARRAY", "TEXT[]");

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
   * Casts each open parameter to its bound type. Returns the text itself if there is none. A
   * decimal that becomes JSON or an element gets the scale of its values, since JSON and arrays
   * show trailing zeros.
   *
   * @param sql the text for which this object was made
   * @param types the name of each parameter's type, or null for a value without one
   */
  public String typed(String sql, List<String> types, List<Object[]> rows) {
    return cast(sql, types, rows, place -> place.becomesJson() || place.becomesElement());
  }

  /**
   * Like {@link #typed}, but gives each decimal the scale of its values, if they agree on one. Only
   * such a decimal can become a text.
   */
  public String typedWithScales(String sql, List<String> types, List<Object[]> rows) {
    return cast(sql, types, rows, place -> true);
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

  private String cast(
      String sql, List<String> types, List<Object[]> rows, Predicate<Place> needsScale) {
    if (places.isEmpty() || types.size() != parameterCount) {
      return sql;
    }
    StringBuilder text = null;
    int copied = 0;
    for (Place place : places) {
      int index = place.number() - 1;
      String type = castFor(place, types.get(index));
      if (type == null) {
        continue;
      }
      text = text == null ? new StringBuilder(sql.length() + 32 * places.size()) : text;
      text.append(sql, copied, place.token().start())
          .append(" CAST(")
          .append(sql, place.token().start(), place.token().end())
          .append(" AS ")
          .append(type.equals(NUMERIC) && needsScale.test(place) ? decimalType(rows, index) : type)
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

  /** Returns the type to which a value of a bound type is cast, or null if it needs no cast. */
  private static String castFor(Place place, String type) {
    if (type == null || type.equals(ModeEffects.UNKNOWN_TYPE)) {
      return null;
    } else if (CASTS_FOR_JSON.containsKey(type)) {
      return place.becomesJson() ? CASTS_FOR_JSON.get(type) : null;
    }
    return place.updatesColumn() && TYPES_THAT_ADAPT.contains(type) ? null : type;
  }

  private static String decimalType(List<Object[]> rows, int index) {
    int scale = -1;
    int digits = Decimals.DIGITS_MAX;
    for (Object[] row : rows) {
      if (row[index] instanceof BigDecimal value) {
        int own = Math.max(0, value.scale());
        long needed = Math.max(0, (long) value.precision() - value.scale()) + own;
        if (needed > WideDecimal.DIGITS_MAX || (scale >= 0 && scale != own)) {
          return NUMERIC;
        }
        scale = own;
        digits = needed > Decimals.DIGITS_MAX ? WideDecimal.DIGITS_MAX : digits;
      } else if (row[index] != null) {
        return NUMERIC;
      }
    }
    return "DECIMAL(" + digits + "," + Math.max(0, scale) + ")";
  }
}
