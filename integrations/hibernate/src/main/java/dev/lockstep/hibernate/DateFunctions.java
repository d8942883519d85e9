package dev.lockstep.hibernate;

import jakarta.persistence.TemporalType;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.hibernate.query.sqm.CastType;
import org.hibernate.sql.ast.tree.SqlAstNode;
import org.hibernate.sql.ast.tree.expression.CastTarget;
import org.hibernate.sql.ast.tree.expression.DurationUnit;
import org.hibernate.sql.ast.tree.expression.Expression;
import org.hibernate.sql.ast.tree.expression.ExtractUnit;
import org.hibernate.sql.ast.tree.expression.Format;
import org.hibernate.type.spi.TypeConfiguration;

/**
 * Chooses the SQL for calls of HQL's date functions. The dialect cannot do that, because its method
 * signatures differ between Hibernate 6 and 7, so that one class cannot override both.
 */
final class DateFunctions {
  private static final EnumGetter<ExtractUnit> EXTRACTED =
      new EnumGetter<>(ExtractUnit.class, "getUnit");
  private static final EnumGetter<DurationUnit> OF_DURATION =
      new EnumGetter<>(DurationUnit.class, "getUnit");
  private static final Set<String> CALENDAR_UNITS =
      Set.of("YEAR", "QUARTER", "MONTH", "WEEK", "DAY");

  private DateFunctions() {}

  /** Whether the argument is a unit or format that makes its function depend on a time zone. */
  static boolean needsCalendar(SqlAstNode argument) {
    return argument instanceof ExtractUnit
        || argument instanceof Format
        || (argument instanceof DurationUnit unit
            && CALENDAR_UNITS.contains(OF_DURATION.nameIn(unit)));
  }

  /** Whether these are the arguments of {@code extract(epoch from value)}. */
  static boolean extractsEpoch(List<? extends SqlAstNode> arguments) {
    return !arguments.isEmpty()
        && arguments.get(0) instanceof ExtractUnit unit
        && EXTRACTED.nameIn(unit).equals("EPOCH");
  }

  /** Returns the SQL pattern for a function that this class translates, otherwise null. */
  static String pattern(String function, List<? extends SqlAstNode> arguments) {
    SqlAstNode first = arguments.isEmpty() ? null : arguments.get(0);
    SqlAstNode second = arguments.size() < 2 ? null : arguments.get(1);
    // Hibernate has no CastType for Instant, so the dialect's castPattern() cannot recognize it.
    if (second instanceof CastTarget target
        && target.getExpressionType().getSingleJdbcMapping().getJdbcJavaType().getJavaTypeClass()
            == Instant.class) {
      return DateSql.cast(CastType.OTHER, CastType.TIMESTAMP);
    }
    if (second instanceof Format format) {
      return DateFormatSql.of(format.getFormat(), type(first));
    }
    if (first instanceof ExtractUnit unit) {
      return DateSql.extract(EXTRACTED.nameIn(unit));
    }
    if (second instanceof ExtractUnit unit) {
      return DateSql.truncate(EXTRACTED.nameIn(unit), type(first));
    }
    if (first instanceof DurationUnit unit && arguments.size() == 3) {
      String name = OF_DURATION.nameIn(unit);
      return function.equals("timestampadd")
          ? DateSql.add(name, type(arguments.get(2)), isWhole(second))
          : DateSql.difference(name, type(second), type(arguments.get(2)));
    }
    // Emulate trunc(number, digits), because SQLite's trunc() has no second argument.
    return function.equals("trunc") && second != null
        ? "(trunc(round((?1)*power(10,?2),9))/power(10,?2))"
        : null;
  }

  private static TemporalType type(SqlAstNode value) {
    TemporalType type =
        TypeConfiguration.getSqlTemporalType(((Expression) value).getExpressionType());
    return type == null ? TemporalType.TIMESTAMP : type;
  }

  private static boolean isWhole(SqlAstNode number) {
    return ((Expression) number)
        .getExpressionType()
        .getSingleJdbcMapping()
        .getJdbcType()
        .isInteger();
  }
}
