package dev.lockstep.testkit.rewrite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.sql.lower.rewrite.RewriteRule;
import dev.lockstep.testkit.rewrite.Cases.Case;
import dev.lockstep.testkit.rewrite.Database.Outcome;
import java.nio.file.Path;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Generated statements give the same rows with and without the rules. For a longer run, set {@code
 * -Dlockstep.rewrite.rounds=500}; {@code -Dlockstep.rewrite.seed=N} chooses other cases.
 */
final class RewriteRulesPropertyTest {
  private static final Set<RewriteRule> ALL = EnumSet.allOf(RewriteRule.class);
  private static final List<ZoneId> ZONES =
      List.of(ZoneOffset.UTC, ZoneOffset.MAX, ZoneOffset.MIN, ZoneId.of("Europe/Berlin"));

  @Test
  void rulesChangeNoResult(@TempDir Path directory) throws Exception {
    long seed = Long.getLong("lockstep.rewrite.seed", 1);
    Cases cases = new Cases(seed);
    Set<RewriteRule> applied = EnumSet.noneOf(RewriteRule.class);
    try (Database database = new Database(directory.resolve("data.db"))) {
      for (Case step : cases.setup()) {
        database.run(step.sql(), step.row());
      }
      database.pretendLarge("parent");
      Random random = new Random(seed);
      for (Case asked : cases.statements(Integer.getInteger("lockstep.rewrite.rounds", 10))) {
        ZoneId zone = ZONES.get(random.nextInt(ZONES.size()));
        database.setZone(zone);
        try {
          applied.addAll(compare(database, asked));
        } catch (Exception | AssertionError e) {
          throw new AssertionError("seed " + seed + ", in " + zone + ": " + asked, e);
        }
      }
    }
    assertThat(applied).as("each rule needs statements in rewrite-rules.txt").isEqualTo(ALL);
  }

  /** Generated rows seldom lie at the edge of the period that is asked for. */
  @Test
  void dateRangeHoldsAllRowsOfAPeriod(@TempDir Path directory) throws Exception {
    try (Database database = new Database(directory.resolve("data.db"))) {
      database.run("CREATE TABLE event (tz TIMESTAMPTZ)");
      database.run(
          "INSERT INTO event SELECT TIMESTAMPTZ '2023-12-28 00:00:00+00' + n * interval '5 hours'"
              + " FROM generate_series(0, 1800) AS n");
      for (ZoneId zone : ZONES) {
        database.setZone(zone);
        for (String condition :
            List.of(
                "tz::date = '2024-03-31'",
                "date_trunc('day', tz AT TIME ZONE 'Etc/Greenwich') = '2024-03-31'",
                "(tz AT TIME ZONE 'Pacific/Kiritimati')::date = DATE '2024-03-31'::timestamptz",
                "(tz AT TIME ZONE 'Pacific/Pago_Pago')::date = DATE '2024-03-31'::timestamptz",
                "date_trunc('week', tz) = '2024-04-01'",
                "date_trunc('month', tz) = '2024-03-01'",
                "date_trunc('quarter', tz) = '2024-07-01'",
                "tz + interval '1 month' < '2024-03-01'",
                "tz - interval '1 month' >= '2024-02-29'",
                "tz + interval '7 months -47 hours' BETWEEN '2024-09-30' AND '2024-10-01'",
                "'2024-03-31' > tz - interval '3 days 23 hours'",
                "extract(year FROM tz) = 2024")) {
          Case asked = new Case("SELECT tz FROM event WHERE " + condition, List.of());

          assertThat(compare(database, asked)).as(condition).contains(RewriteRule.DATE_RANGE);
        }
      }
    }
  }

  /** Generated rows seldom lie at the hour in which a zone's day begins. */
  @Test
  void localDayIsRightAtEachHalfHour(@TempDir Path directory) throws Exception {
    try (Database database = new Database(directory.resolve("data.db"))) {
      database.run("CREATE TABLE event (tz TIMESTAMPTZ)");
      database.run(
          "INSERT INTO event SELECT day::timestamptz + n * interval '30 minutes'"
              + " FROM generate_series(0, 47) AS n, (VALUES ('1800-01-01'), ('1945-07-01'),"
              + " ('2026-01-01'), ('2026-07-01')) AS days (day)");
      for (String zone :
          List.of("America/St_Johns", "Europe/Berlin", "Europe/London", "Asia/Kolkata", "UTC+3")) {
        String sql = "SELECT tz, (tz AT TIME ZONE '%s')::date FROM event".formatted(zone);

        assertThat(compare(database, new Case(sql, List.of()))).contains(RewriteRule.LOCAL_DAY);
      }
    }
  }

  /** The generated statements round their quotients, since PostgreSQL prints more zeros. */
  @Test
  void shortQuotientsKeepAllDigits(@TempDir Path directory) throws Exception {
    try (Database database = new Database(directory.resolve("data.db"))) {
      database.run("CREATE TABLE line (id INT, p NUMERIC(11,2), q INT)");
      database.run(
          "INSERT INTO line SELECT n, (n * 7919 % 2001 - 1000) * 999999.99 / (1 + n % 3 * 9999),"
              + " nullif(n % 33 - 16, 0) FROM generate_series(1, 600) AS n");
      String sql =
          "SELECT min(p / q), max(p / q), sum(p / q), avg(p / q) FROM line GROUP BY id % 200";

      assertThat(compare(database, new Case(sql, List.of())))
          .contains(RewriteRule.INTEGER_ARITHMETIC);

      database.run("INSERT INTO line VALUES (0, 1, 0)");
      assertThatThrownBy(() -> database.attempt(Set.of(), sql))
          .hasMessageContaining("division by zero");
    }
  }

  private static Set<RewriteRule> compare(Database database, Case asked) throws Exception {
    Outcome with = database.attempt(Set.of(), asked.sql(), asked.row());
    Outcome without = database.attempt(ALL, asked.sql(), asked.row());
    assertThat(without.chosen().mode().rules()).isEmpty();
    assertThat(with.labels()).isEqualTo(without.labels());
    assertThat(with.chosen().columns()).isEqualTo(without.chosen().columns());
    assertThat(with.chosen().parameterCount()).isEqualTo(asked.values().size());
    assertThat(asked.comparable(with.rows()))
        .as(with.chosen().sql())
        .isEqualTo(asked.comparable(without.rows()));
    return with.chosen().mode().rules();
  }
}
