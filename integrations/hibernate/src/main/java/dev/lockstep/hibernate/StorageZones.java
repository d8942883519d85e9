package dev.lockstep.hibernate;

import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.util.Calendar;
import java.util.Comparator;
import java.util.Date;
import java.util.List;
import java.util.Objects;
import java.util.TimeZone;
import org.hibernate.metamodel.mapping.JdbcMapping;
import org.hibernate.metamodel.mapping.JdbcMappingContainer;
import org.hibernate.metamodel.mapping.SqlExpressible;
import org.hibernate.sql.ast.tree.SqlAstNode;
import org.hibernate.sql.ast.tree.expression.Expression;
import org.hibernate.type.SqlTypes;

/** Knows in which time zone each of Java's timestamp types is stored. */
final class StorageZones {
  private final ZoneId local;
  private final ZoneId ofTimestamps;

  /**
   * @param jdbcZone the setting {@code hibernate.jdbc.time_zone}, or null
   * @param connectionZone the driver's {@code timeZone}
   */
  StorageZones(TimeZone jdbcZone, ZoneId connectionZone) {
    local = (jdbcZone == null ? ZoneId.systemDefault() : jdbcZone.toZoneId()).normalized();
    ofTimestamps = jdbcZone == null ? connectionZone.normalized() : local;
  }

  /** Returns the zone that decides a timestamp's day and hour. */
  ZoneId local() {
    return local;
  }

  /** Returns the zone of an expression's type, or null if that is no timestamp. */
  ZoneId of(SqlAstNode node) {
    JdbcMapping type = typeOf(node);
    if (type == null) {
      return null;
    }
    return switch (type.getJdbcType().getDefaultSqlTypeCode()) {
      case SqlTypes.TIMESTAMP_UTC -> ZoneOffset.UTC;
      case SqlTypes.LOCAL_DATE_TIME -> local;
      case SqlTypes.TIMESTAMP ->
          type.getJdbcType() instanceof LocalDateTimes
                  && type.getJdbcJavaType().getJavaTypeClass() == LocalDateTime.class
              ? local
              : ofTimestamps;
      case SqlTypes.TIMESTAMP_WITH_TIMEZONE,
          SqlTypes.INSTANT,
          SqlTypes.OFFSET_DATE_TIME,
          SqlTypes.ZONED_DATE_TIME ->
          ofTimestamps;
      default -> null;
    };
  }

  /**
   * Returns the zone in which to compare operands, or null if none is a timestamp. A column's zone
   * comes first, so that its index can be used.
   */
  ZoneId common(List<? extends SqlAstNode> operands) {
    if (operands.stream().allMatch(operand -> of(operand) == null)) {
      return null;
    }
    return operands.stream()
        .sorted(Comparator.comparing(operand -> !isColumn(operand)))
        .map(operand -> isDate(operand) && isColumn(operand) ? local : of(operand))
        .filter(Objects::nonNull)
        .findFirst()
        .orElseThrow();
  }

  private static boolean isColumn(SqlAstNode node) {
    return node instanceof Expression expression && expression.getColumnReference() != null;
  }

  static boolean isDate(SqlAstNode node) {
    JdbcMapping type = typeOf(node);
    return type != null && type.getJdbcType().getDdlTypeCode() == SqlTypes.DATE;
  }

  /** Returns the type of a single value, or null for anything else. */
  static JdbcMapping typeOf(SqlAstNode node) {
    JdbcMappingContainer type =
        node instanceof Expression expression ? expression.getExpressionType() : null;
    return type instanceof SqlExpressible single
        ? single.getJdbcMapping()
        : type instanceof JdbcMapping mapping ? mapping : null;
  }

  /** Returns the value of a timestamp literal as the time in a zone, or null for other values. */
  LocalDateTime timeIn(ZoneId zone, Object value) {
    if (value instanceof LocalDateTime time) {
      return zone.equals(local) ? time : timeIn(zone, time.atZone(local));
    } else if (value instanceof Calendar calendar) {
      return timeIn(zone, calendar.toInstant());
    } else if (value instanceof Timestamp timestamp) {
      return timeIn(zone, timestamp.toInstant());
    } else if (value instanceof Date date) {
      return timeIn(zone, Instant.ofEpochMilli(date.getTime()));
    } else if (value instanceof LocalDate day) {
      return timeIn(zone, day.atStartOfDay());
    }
    return value instanceof TemporalAccessor time && time.isSupported(ChronoField.INSTANT_SECONDS)
        ? LocalDateTime.ofInstant(Instant.from(time), zone)
        : null;
  }
}
