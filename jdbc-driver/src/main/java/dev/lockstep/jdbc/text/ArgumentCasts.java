package dev.lockstep.jdbc.text;

import static java.util.Map.entry;

import dev.lockstep.jdbc.metadata.DriverSqlToken;
import java.math.BigDecimal;
import java.sql.Types;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.IntFunction;

/**
 * Writes the types of bound values into the text of a statement. A node translates a text for all
 * values, so it can only choose among overloaded routines if the text tells the arguments' types.
 */
public final class ArgumentCasts {
  /** The SQLSTATE with which a node asks for the types. */
  public static final String AMBIGUOUS_FUNCTION = "42725";

  private static final Map<Class<?>, String> TYPES =
      Map.ofEntries(
          entry(Boolean.class, "BOOLEAN"),
          entry(Byte.class, "SMALLINT"),
          entry(Short.class, "SMALLINT"),
          entry(Integer.class, "INTEGER"),
          entry(Long.class, "BIGINT"),
          entry(BigDecimal.class, "NUMERIC"),
          entry(Float.class, "DOUBLE PRECISION"),
          entry(Double.class, "DOUBLE PRECISION"),
          entry(String.class, "TEXT"),
          entry(byte[].class, "BYTEA"),
          entry(UUID.class, "UUID"),
          entry(java.sql.Date.class, "DATE"),
          entry(LocalDate.class, "DATE"),
          entry(java.sql.Time.class, "TIME"),
          entry(LocalTime.class, "TIME"),
          entry(java.sql.Timestamp.class, "TIMESTAMP"),
          entry(LocalDateTime.class, "TIMESTAMP"),
          entry(OffsetDateTime.class, "TIMESTAMPTZ"),
          entry(Instant.class, "TIMESTAMPTZ"));

  private ArgumentCasts() {}

  /** Returns the class that stands for one of the {@link Types}, or null. */
  public static Class<?> classOf(int jdbcType) {
    return switch (jdbcType) {
      case Types.BIT, Types.BOOLEAN -> Boolean.class;
      case Types.TINYINT, Types.SMALLINT -> Short.class;
      case Types.INTEGER -> Integer.class;
      case Types.BIGINT -> Long.class;
      case Types.NUMERIC, Types.DECIMAL -> BigDecimal.class;
      case Types.REAL, Types.FLOAT, Types.DOUBLE -> Double.class;
      case Types.CHAR, Types.VARCHAR, Types.LONGVARCHAR -> String.class;
      case Types.BINARY, Types.VARBINARY, Types.LONGVARBINARY -> byte[].class;
      case Types.DATE -> LocalDate.class;
      case Types.TIME -> LocalTime.class;
      case Types.TIMESTAMP -> LocalDateTime.class;
      case Types.TIMESTAMP_WITH_TIMEZONE -> OffsetDateTime.class;
      default -> null;
    };
  }

  /**
   * Casts each {@code ?} in the arguments of a call.
   *
   * @param classes gives the class of a marker's value, or null; markers are counted from 0
   */
  public static String in(String sql, IntFunction<Class<?>> classes) {
    if (SqlText.parameterNames(sql).stream().anyMatch(name -> name != null)) {
      return sql;
    }
    List<DriverSqlToken> tokens = DriverSqlToken.of(sql);
    StringBuilder text = new StringBuilder();
    Deque<Boolean> inCall = new ArrayDeque<>(List.of(false));
    int copied = 0;
    int marker = 0;
    for (int i = 0; i < tokens.size(); i++) {
      DriverSqlToken token = tokens.get(i);
      if (token.is("(")) {
        inCall.push(inCall.element() || (i > 0 && mayNameRoutine(tokens.get(i - 1))));
      } else if (token.is(")") && inCall.size() > 1) {
        inCall.pop();
      } else if (sql.startsWith("??", token.start())) {
        // This is an operator of two tokens.
        i++;
      } else if (token.is("?")) {
        Class<?> type = classes.apply(marker++);
        if (inCall.element() && type != null && TYPES.containsKey(type)) {
          text.append(sql, copied, token.start()).append(" CAST(? AS " + TYPES.get(type) + ")");
          copied = token.end();
        }
      }
    }
    return text.append(sql, copied, sql.length()).toString();
  }

  private static boolean mayNameRoutine(DriverSqlToken token) {
    return token.isName()
        && List.of("values", "in", "as", "and", "or", "not", "where", "from", "exists", "cast")
            .stream()
            .noneMatch(token::is);
  }
}
