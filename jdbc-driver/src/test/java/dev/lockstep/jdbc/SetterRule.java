package dev.lockstep.jdbc;

import dev.lockstep.jdbc.value.MemoryBlob;
import dev.lockstep.jdbc.value.MemoryClob;
import dev.lockstep.jdbc.value.Moment;
import dev.lockstep.jdbc.value.MomentFormat;
import dev.lockstep.jdbc.value.Parameters;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.JDBCType;
import java.sql.SQLException;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Objects;
import java.util.Set;

/**
 * Where the setters of this driver store something else than those of sqlite-jdbc, and why.
 * docs/appendix/SQLITE-MODE.md sums the rules up; a difference that no rule covers fails the
 * comparison.
 */
enum SetterRule {
  /** Dates and times are texts of SQLite's, all classes alike, unless dateTimeFormat is set. */
  DATES(SqliteJdbcDifference.DATES_STORED) {
    @Override
    boolean covers(Difference it) {
      return Moment.ofTemporal(it.call.value()) != null
          && it.sent instanceof String text
          && Moment.of(text) != null;
    }
  },
  /**
   * A BigDecimal, BigInteger or Byte is a number, so that it compares with numbers, if no digit is
   * lost by that; sqlite-jdbc's text is greater than any number.
   */
  DECIMALS(SqliteJdbcDifference.NUMBERS_STORED) {
    @Override
    boolean covers(Difference it) {
      return it.sent instanceof Number sent
          && Double.isFinite(sent.doubleValue())
          && (it.call.value() instanceof BigDecimal
              || it.call.value() instanceof BigInteger
              || it.call.value() instanceof Byte)
          && new BigDecimal(it.call.value().toString()).compareTo(new BigDecimal(sent.toString()))
              == 0;
    }
  },
  /**
   * {@code setObject} with a type converts to it: to an integer, to 0 or 1, to a real number, to a
   * decimal of the scale, to a text, to a date or time.
   */
  TYPES(SqliteJdbcDifference.TYPES) {
    @Override
    boolean covers(Difference it) {
      return switch (it.call.typeName()) {
        case "TINYINT", "SMALLINT", "INTEGER", "BIGINT" ->
            it.sent instanceof Long || it.sent instanceof String text && text.matches("[0-9]{20,}");
        case "BIT", "BOOLEAN" -> it.sent instanceof Long number && (number | 1) == 1;
        case "REAL", "FLOAT", "DOUBLE" -> it.sent instanceof Double;
        case "DECIMAL", "NUMERIC" ->
            it.sent instanceof Number
                || it.sent instanceof String text && text.matches("-?[0-9.]+(E.?[0-9]+)?");
        case "CHAR",
            "VARCHAR",
            "LONGVARCHAR",
            "NCHAR",
            "NVARCHAR",
            "LONGNVARCHAR",
            "CLOB",
            "NCLOB" ->
            it.sent instanceof String;
        case "DATE", "TIME", "TIMESTAMP" ->
            it.sent instanceof String text && Moment.of(text) != null;
        default -> false;
      };
    }
  },
  /** {@code setObject} with a type refuses what is not of it: 22003, 22007, 22018. */
  NOT_OF_THE_TYPE(SqliteJdbcDifference.TYPES) {
    @Override
    boolean covers(Difference it) {
      return !it.call.typeName().isEmpty()
          && Set.of("!22003", "!22007", "!22018").contains(it.here.kind())
          && (it.call.value() instanceof String || it.call.value() instanceof Number);
    }
  },
  /** An object of an unknown class is refused with 22018, not stored by toString. */
  UNKNOWN_CLASSES(SqliteJdbcDifference.TYPES) {
    @Override
    boolean covers(Difference it) {
      return it.call.value() instanceof StringBuilder && it.here.kind().equals("!22018");
    }
  },
  /** Of Blob and Clob the contents are stored, not what toString says. */
  CONTENTS(SqliteJdbcDifference.MORE_METHODS) {
    @Override
    boolean covers(Difference it) {
      return it.call.value() instanceof MemoryClob && it.sent instanceof String
          || it.call.value() instanceof MemoryBlob && it.sent instanceof byte[];
    }
  },
  /** A stream that is shorter than its length is refused with 22026. */
  SHORT_STREAMS(SqliteJdbcDifference.MISFITS) {
    @Override
    boolean covers(Difference it) {
      return it.here.kind().equals("!22026") && it.call.name().endsWith("length 1000");
    }
  },
  /** A null is NULL for every setter; sqlite-jdbc's streams throw. */
  NULL_STREAMS(SqliteJdbcDifference.MORE_METHODS) {
    @Override
    boolean covers(Difference it) {
      return it.call.value() == null && it.there.isError() && it.sent == null;
    }
  },
  /** A setter that sqlite-jdbc does not support stores what the most similar setter does. */
  MORE_SETTERS(SqliteJdbcDifference.MORE_METHODS) {
    @Override
    boolean covers(Difference it) throws SQLException {
      String name = it.call.name();
      if (!it.there.isError() || it.here.isError()) {
        return false;
      }
      if (name.contains("/SQLType")) {
        boolean scaled = name.endsWith("/scale");
        int type = JDBCType.valueOf(it.call.typeName()).getVendorTypeNumber();
        return same(
            it.sent, StoredRow.sent(Parameters.of(it.call.value(), type, scaled ? 1 : -1, UTC)));
      }
      return it.call.value() instanceof String text && !name.startsWith("setObject")
          ? text.startsWith((String) it.sent)
          : same(it.sent, StoredRow.sent(Parameters.of(it.call.value(), UTC)));
    }
  };

  private static final MomentFormat UTC = MomentFormat.text(ZoneOffset.UTC);

  private final SqliteJdbcDifference difference;

  SetterRule(SqliteJdbcDifference difference) {
    this.difference = difference;
  }

  /** Returns the documented difference that this rule belongs to. */
  SqliteJdbcDifference difference() {
    return difference;
  }

  abstract boolean covers(Difference difference) throws SQLException;

  private static boolean same(Object one, Object other) {
    return one instanceof byte[] bytes
        ? Arrays.equals(bytes, (byte[]) other)
        : Objects.equals(one, other);
  }

  /**
   * One call of a setter for which the two drivers store different values.
   *
   * @param sent what this driver sends, unless it refused
   */
  record Difference(SetterCall call, Outcome there, Outcome here, Object sent) {}
}
