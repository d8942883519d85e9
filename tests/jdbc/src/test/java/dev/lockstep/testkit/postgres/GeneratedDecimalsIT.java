package dev.lockstep.testkit.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.junit.LockstepExtension;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BinaryOperator;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Stores, searches and computes generated decimals of up to 60 digits, and compares the answers
 * with {@link BigDecimal}'s. {@code -Dlockstep.decimals.seed=N} repeats a run. With {@code
 * -Dlockstep.decimals.url=URL}, the same assertions run against that database, such as PostgreSQL.
 */
final class GeneratedDecimalsIT {
  @RegisterExtension static final LockstepExtension NODE = LockstepExtension.oneNode();

  private static final int ROWS = 100;
  private static final Map<String, IntPredicate> COMPARISONS =
      Map.of(
          "<",
          c -> c < 0,
          "<=",
          c -> c <= 0,
          "=",
          c -> c == 0,
          "<>",
          c -> c != 0,
          ">=",
          c -> c >= 0,
          ">",
          c -> c > 0);

  private final long seed = Long.getLong("lockstep.decimals.seed", new Random().nextLong());
  private final Random random = new Random(seed);
  private final List<BigDecimal> xs = new ArrayList<>();
  private final List<BigDecimal> ys = new ArrayList<>();
  private Connection connection;

  @BeforeEach
  void connect() throws SQLException {
    connection =
        DriverManager.getConnection(System.getProperty("lockstep.decimals.url", NODE.jdbcUrl()));
    run("DROP TABLE IF EXISTS t");
  }

  @AfterEach
  void close() throws SQLException {
    connection.close();
  }

  /** A precision of 0 stands for a plain NUMERIC. */
  @ParameterizedTest
  @CsvSource({"60, 0", "60, 2", "19, 4", "60, 18", "15, 4", "0, 30"})
  void answersAreExact(int precision, int scale) throws SQLException {
    String type = precision == 0 ? "NUMERIC" : "NUMERIC(%d,%d)".formatted(precision, scale);
    run(
        "CREATE TABLE t (id INTEGER PRIMARY KEY, x %1$s NOT NULL, y %1$s NOT NULL)"
            .formatted(type));
    run("CREATE INDEX ON t (x)");
    for (int i = 0; i < ROWS; i++) {
      xs.add(next(precision == 0 ? 60 : precision, scale));
      ys.add(next(precision == 0 ? 60 : precision, scale));
      run("INSERT INTO t VALUES (?, ?, %s)".formatted(ys.get(i).toPlainString()), i, xs.get(i));
    }

    check("x", (x, y) -> x);
    check("y", (x, y) -> y);
    check("x + y", BigDecimal::add);
    check("x - y", BigDecimal::subtract);
    check("x * y", BigDecimal::multiply);
    check("x * y * 0", (x, y) -> BigDecimal.ZERO);
    check("-abs(x)", (x, y) -> x.abs().negate());
    check(
        "round(x * 1.075, 1)",
        (x, y) -> x.multiply(new BigDecimal("1.075")).setScale(1, RoundingMode.HALF_UP));
    check("floor(x)", (x, y) -> x.setScale(0, RoundingMode.FLOOR));
    check("ceil(x - y)", (x, y) -> x.subtract(y).setScale(0, RoundingMode.CEILING));
    check("x % (abs(y) + 1)", (x, y) -> x.remainder(y.abs().add(BigDecimal.ONE)));
    check("greatest(x, y)", BigDecimal::max);
    check("CASE WHEN x < y THEN x ELSE y END", BigDecimal::min);
    if (precision > 0) {
      check("x / (abs(y) + 1)", (x, y) -> quotient(x, y.abs().add(BigDecimal.ONE)));
      BigDecimal sum = xs.stream().reduce(BigDecimal.ZERO, BigDecimal::add);
      expect(Stream.of(quotient(sum, BigDecimal.valueOf(ROWS))), "SELECT avg(x) FROM t");
    }
    long equalPairs = xs.stream().mapToLong(x -> ys.stream().filter(x::equals).count()).sum();
    expect(
        Stream.of(BigDecimal.valueOf(equalPairs)),
        "SELECT count(*) FROM t AS a JOIN t AS b ON a.x = b.y");
  }

  @Test
  void indexServesSearchesAndSorts() throws SQLException {
    run(
        "CREATE TABLE t (id INTEGER PRIMARY KEY, kind INTEGER, x NUMERIC(38,2) NOT NULL UNIQUE, y"
            + " NUMERIC NOT NULL)");
    run("CREATE INDEX ON t (kind, y DESC)");
    if (System.getProperty("lockstep.decimals.url") != null) {
      return;
    }

    for (String search :
        List.of("x = 1", "x > 1", "x BETWEEN 1 AND 1e30", "x IN (1, 2)", "kind = 1 AND y < 2")) {
      assertThat(plan("SELECT * FROM t WHERE " + search)).as(search).contains("SEARCH");
    }
    for (String sorted :
        List.of("ORDER BY x DESC", "WHERE x > 1 ORDER BY x", "WHERE kind = 1 ORDER BY y")) {
      assertThat(plan("SELECT * FROM t " + sorted + " LIMIT 3"))
          .as(sorted)
          .doesNotContain("TEMP B-TREE");
    }
    assertThat(plan("SELECT max(x) FROM t")).contains("SEARCH t").doesNotContain("TEMP B-TREE");
    assertThat(plan("SELECT * FROM t WHERE x = ANY ('{1,2}')")).contains("SEARCH");
    assertThat(plan("SELECT * FROM t AS a LEFT JOIN t AS b ON b.x = a.id")).contains("SEARCH b");
    assertThat(plan("SELECT * FROM t AS a LEFT JOIN t AS b ON b.id = a.x")).contains("SEARCH b");
  }

  /** Returns a value with any number of digits. Many equal an earlier one, or nearly do. */
  private BigDecimal next(int precision, int scale) {
    BigInteger limit = BigInteger.TEN.pow(precision);
    BigInteger units;
    if (!xs.isEmpty() && random.nextInt(3) == 0) {
      units =
          xs.get(random.nextInt(xs.size()))
              .unscaledValue()
              .add(BigInteger.valueOf(random.nextInt(-1, 2)));
    } else {
      int digits =
          random.nextInt(1, (random.nextBoolean() ? precision : Math.min(precision, 20)) + 1);
      int zeros = random.nextBoolean() ? 0 : random.nextInt(precision - digits + 1);
      units =
          new BigInteger(256, random)
              .mod(BigInteger.TEN.pow(digits))
              .multiply(BigInteger.TEN.pow(zeros));
      units = random.nextBoolean() ? units : units.negate();
    }
    return new BigDecimal(units.remainder(limit), scale);
  }

  /** Checks an expression as a result, in a subquery, and as a key of each kind. */
  private void check(String expression, BinaryOperator<BigDecimal> meaning) throws SQLException {
    List<BigDecimal> values = new ArrayList<>();
    for (int i = 0; i < ROWS; i++) {
      values.add(meaning.apply(xs.get(i), ys.get(i)).stripTrailingZeros());
    }
    expect(values.stream(), "SELECT " + expression + " FROM t ORDER BY id");
    for (String from : List.of("t", "(SELECT " + expression + " AS v FROM t) AS q")) {
      String v = from.equals("t") ? expression : "v";
      expect(values.stream().sorted(), "SELECT %1$s FROM %2$s ORDER BY %1$s".formatted(v, from));
      expect(
          values.stream().distinct().sorted(Collections.reverseOrder()),
          "SELECT DISTINCT %s FROM %s ORDER BY 1 DESC".formatted(v, from));
      expect(
          Stream.of(
              values.stream().reduce(BigDecimal.ZERO, BigDecimal::add),
              Collections.min(values),
              Collections.max(values)),
          "SELECT sum(%1$s), min(%1$s), max(%1$s) FROM %2$s".formatted(v, from));
      expect(Stream.of(Collections.min(values)), "SELECT min(%s) FROM %s".formatted(v, from));
      for (Map.Entry<String, IntPredicate> comparison : COMPARISONS.entrySet()) {
        BigDecimal bound = values.get(random.nextInt(ROWS));
        long count =
            values.stream()
                .filter(value -> comparison.getValue().test(value.compareTo(bound)))
                .count();
        String query =
            "SELECT count(*) FROM %s WHERE %s %s ".formatted(from, v, comparison.getKey());
        expect(Stream.of(BigDecimal.valueOf(count)), query + "?", bound);
        expect(Stream.of(BigDecimal.valueOf(count)), query + bound.toPlainString());
      }
    }
  }

  /**
   * Divides as PostgreSQL does, which keeps at least 16 digits and counts them in groups of four.
   */
  private static BigDecimal quotient(BigDecimal dividend, BigDecimal divisor) {
    int groups =
        groups(dividend) - groups(divisor) - (firstGroup(dividend) <= firstGroup(divisor) ? 1 : 0);
    int scale = Math.max(16 - 4 * groups, Math.max(dividend.scale(), divisor.scale()));
    return dividend.divide(divisor, scale, RoundingMode.HALF_UP);
  }

  private static int groups(BigDecimal value) {
    return value.signum() == 0 ? 0 : Math.floorDiv(value.precision() - value.scale() - 1, 4);
  }

  private static int firstGroup(BigDecimal value) {
    return value.abs().scaleByPowerOfTen(-4 * groups(value)).intValue();
  }

  private void expect(Stream<BigDecimal> expected, String query, Object... parameters) {
    String what = query + " with " + List.of(parameters) + " and seed " + seed;
    try {
      assertThat(
              run(query, parameters).stream()
                  .map(text -> new BigDecimal(text).stripTrailingZeros()))
          .as(what)
          .containsExactlyElementsOf(expected.map(BigDecimal::stripTrailingZeros).toList());
    } catch (SQLException e) {
      throw new AssertionError(what, e);
    }
  }

  private String plan(String query) throws SQLException {
    return String.join(" ", run("EXPLAIN QUERY PLAN " + query));
  }

  /** Returns all values of the result, row by row. */
  private List<String> run(String sql, Object... parameters) throws SQLException {
    List<String> values = new ArrayList<>();
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < parameters.length; i++) {
        statement.setObject(i + 1, parameters[i]);
      }
      if (statement.execute()) {
        ResultSet rows = statement.getResultSet();
        while (rows.next()) {
          for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
            values.add(rows.getString(i));
          }
        }
      }
    }
    return values;
  }
}
