package dev.lockstep.sql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.runtime.connection.Connections;
import dev.lockstep.sql.runtime.function.ReplacedFunctions;
import dev.lockstep.sql.runtime.function.StatementContext;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * {@code localtime} and {@code utc} of the replaced date functions against SQLite's own, in a
 * process that lives in the zone: C's local time follows the environment.
 */
@Tag("slow")
final class LocalTimeIT {
  private static final int CALLS = 4_000;
  private static final long SEED = 7_482_113;

  private static final List<String> MODIFIERS =
      List.of(
          "localtime",
          "localtime",
          "localtime",
          "utc",
          "utc",
          "+1 day",
          "-5 months",
          "+90 minutes",
          "start of month",
          "weekday 0",
          "subsec",
          "floor");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Europe/Berlin",
        "America/New_York",
        "Australia/Lord_Howe",
        "Asia/Kathmandu",
        "Pacific/Apia"
      })
  void localTimeIsWhatSqliteAnswersInTheZone(String zone) throws Exception {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    ProcessBuilder builder =
        new ProcessBuilder(
            java,
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            LocalTimeIT.class.getName(),
            zone);
    builder.environment().put("TZ", zone);
    builder.redirectErrorStream(true);
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(process.waitFor()).as(output).isZero();
    assertThat(output).contains("compared").doesNotContain("instead of");
  }

  /** Prints the calls that are answered differently, and how many were compared. */
  public static void main(String[] arguments) throws SQLException {
    ZoneRules rules = ZoneId.of(arguments[0]).getRules();
    Random random = new Random(SEED);
    List<Long> changes = changes(rules);
    StatementContext context = new StatementContext();
    context.begin(0, 1, 0);
    context.setZone(second -> rules.getOffset(Instant.ofEpochSecond(second)).getTotalSeconds());
    int compared = 0;
    try (Connection plain = Connections.memory();
        Connection replaced = Connections.memory();
        ReplacedFunctions functions =
            ReplacedFunctions.register(
                replaced, context, ReplacedFunctions.Session.OF_THE_CLIENT)) {
      for (int i = 0; i < CALLS; i++) {
        List<String> call = call(random, changes);
        if (hasTimes(plain, call)) {
          compared++;
          String expected = answer(plain, call);
          String answer = answer(replaced, call);
          if (!expected.equals(answer)) {
            System.out.println(call + ": " + answer + " instead of " + expected);
          }
        }
      }
    }
    System.out.println(compared > CALLS / 2 ? "compared " + compared : "too few");
  }

  private static List<Long> changes(ZoneRules rules) {
    List<Long> changes = new ArrayList<>(List.of(0L));
    ZoneOffsetTransition next = rules.nextTransition(Instant.EPOCH);
    while (next != null && next.toEpochSecond() < Integer.MAX_VALUE) {
      changes.add(next.toEpochSecond());
      next = rules.nextTransition(next.getInstant());
    }
    return changes;
  }

  /** A time value, mostly near a change of the clocks, and modifiers. */
  private static List<String> call(Random random, List<Long> changes) {
    long second =
        random.nextInt(4) == 0
            ? random.nextLong(-30_000_000_000L, 60_000_000_000L)
            : changes.get(random.nextInt(changes.size())) + random.nextInt(-100_000, 100_000);
    LocalDateTime time =
        LocalDateTime.ofEpochSecond(second, random.nextInt(1_000) * 1_000_000, ZoneOffset.UTC);
    String text = time.toString().replace('T', random.nextBoolean() ? 'T' : ' ');
    List<String> call = new ArrayList<>();
    call.add(random.nextInt(5) == 0 ? text + "Z" : text);
    int modifiers = 1 + random.nextInt(4);
    for (int i = 0; i < modifiers; i++) {
      call.add(MODIFIERS.get(random.nextInt(MODIFIERS.size())));
    }
    return call;
  }

  /** Not compared: 29 February of a year such as 2100, of which SQLite's localtime knows. */
  private static boolean hasTimes(Connection plain, List<String> call) throws SQLException {
    for (int i = 1; i <= call.size(); i++) {
      String day = answer(plain, call.subList(0, i));
      if (day.matches("'-?\\d\\d00-0(2-2[89]|3-01).*") || day.equals("NULL")) {
        return false;
      }
    }
    return true;
  }

  private static String answer(Connection connection, List<String> call) throws SQLException {
    String places = "?" + ", ?".repeat(call.size() - 1);
    try (PreparedStatement statement =
        connection.prepareStatement(
            "SELECT quote(datetime(" + places + ")) || quote(julianday(" + places + "))")) {
      for (int i = 0; i < 2 * call.size(); i++) {
        statement.setString(i + 1, call.get(i % call.size()));
      }
      try (ResultSet row = statement.executeQuery()) {
        row.next();
        return row.getString(1).equals("NULLNULL") ? "NULL" : row.getString(1);
      }
    }
  }
}
