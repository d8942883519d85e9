package dev.lockstep.sql.runtime.format;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;

/** Writes numbers of bytes as PostgreSQL's {@code pg_size_pretty} does. */
final class ByteSizes {
  private static final List<String> UNITS = List.of("kB", "MB", "GB", "TB", "PB");
  private static final BigInteger STEP = BigInteger.valueOf(1024);

  /** A size takes the next unit once it would be shown as this number. */
  private static final BigInteger SHOWN_LIMIT = BigInteger.valueOf(10 * 1024);

  private ByteSizes() {}

  static String pretty(BigDecimal bytes) {
    if (bytes.toBigInteger().abs().compareTo(SHOWN_LIMIT) < 0) {
      return bytes.toPlainString() + " bytes";
    }
    BigInteger halves = bytes.toBigInteger().multiply(BigInteger.TWO).divide(STEP);
    int unit = 0;
    while (unit < UNITS.size() - 1 && rounded(halves).abs().compareTo(SHOWN_LIMIT) >= 0) {
      halves = halves.divide(STEP);
      unit++;
    }
    return rounded(halves) + " " + UNITS.get(unit);
  }

  private static BigInteger rounded(BigInteger halves) {
    return halves.add(BigInteger.valueOf(halves.signum())).divide(BigInteger.TWO);
  }
}
