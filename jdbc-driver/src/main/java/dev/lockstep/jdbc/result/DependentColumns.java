package dev.lockstep.jdbc.result;

import dev.lockstep.protocol.Column;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.Date;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Completes the types of results that depend on bound values. In PostgreSQL's kind, a node declares
 * {@code qty * ?} as {@code INTEGER?1}: an integer, unless parameter 1 is wider.
 */
public final class DependentColumns {
  private static final String ANY = "ANY";

  /** Each converts implicitly to those after it. */
  private static final List<String> NUMBERS =
      List.of("SMALLINT", "INTEGER", "BIGINT", "NUMERIC", "FLOAT4", "FLOAT8");

  private static final Map<Class<?>, String> BY_CLASS =
      Map.ofEntries(
          Map.entry(Byte.class, "SMALLINT"),
          Map.entry(Short.class, "SMALLINT"),
          Map.entry(Integer.class, "INTEGER"),
          Map.entry(Long.class, "BIGINT"),
          Map.entry(BigInteger.class, "NUMERIC"),
          Map.entry(BigDecimal.class, "NUMERIC"),
          Map.entry(Float.class, "FLOAT4"),
          Map.entry(Double.class, "FLOAT8"),
          Map.entry(Boolean.class, "BOOLEAN"),
          Map.entry(String.class, "VARCHAR"),
          Map.entry(byte[].class, "BYTEA"),
          Map.entry(UUID.class, "UUID"),
          Map.entry(Date.class, "DATE"),
          Map.entry(LocalDate.class, "DATE"),
          Map.entry(LocalTime.class, "TIME"),
          Map.entry(LocalDateTime.class, "TIMESTAMP"),
          Map.entry(OffsetDateTime.class, "TIMESTAMPTZ"));

  private DependentColumns() {}

  /**
   * Returns the columns with plain types.
   *
   * @param bound the class of each parameter's value, or null where it is not known
   */
  public static List<Column> resolved(List<Column> columns, Class<?>[] bound) {
    for (Column column : columns) {
      if (column.declaredType().indexOf('?') >= 0) {
        return columns.stream()
            .map(each ->
                new Column(each.label(), each.table(), resolved(each.declaredType(), bound)))
            .toList();
      }
    }
    return columns;
  }

  private static String resolved(String declaration, Class<?>[] bound) {
    if (!declaration.matches("[^?]++(\\?\\d{1,5})++")) {
      return declaration;
    }
    String[] parts = declaration.split("\\?", -1);
    String type = parts[0];
    for (int i = 1; i < parts.length; i++) {
      int index = Integer.parseInt(parts[i]) - 1;
      if (index >= 0 && index < bound.length && bound[index] != null) {
        type = common(type, BY_CLASS.getOrDefault(bound[index], ANY));
      }
    }
    return type;
  }

  private static String common(String type, String bound) {
    int rank = NUMBERS.indexOf(type.startsWith("DECIMAL") ? "NUMERIC" : type);
    if (type.equals(ANY)) {
      return bound;
    } else if (type.equals("DATE")) {
      // The only such result is a date minus the parameter.
      return bound.equals("DATE") ? "INTEGER" : NUMBERS.contains(bound) ? type : ANY;
    } else if (rank < 0 || NUMBERS.indexOf(bound) <= rank) {
      return type;
    }
    return bound.equals("FLOAT4") ? "FLOAT8" : bound;
  }
}
