package dev.lockstep.testkit.soak;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TokenCheckerTest {
  private final SoakReport report = new SoakReport(line -> {});
  private final TokenChecker checker = new TokenChecker("billing", report);

  @ParameterizedTest
  @CsvSource({
    "00000, 12, true",
    "00000, '', false",
    "00000, 1, false",
    "00000, 1122, false",
    "00000, 123, false",
    "54L01, 12, true",
    "54L01, '', false",
    "08007, 12, true",
    "08007, '', true",
    "08007, 2, false",
    "08007, 1122, false",
    "08006, '', true",
    "08006, 12, false",
    "40001, '', true",
    "40001, 1, false",
    "57014, '', true",
    "57014, 12, false",
    "40003, '', false",
    "XX000, '', false",
    "XX000, 12, false",
    "null, '', false"
  })
  void stateAllowsOnlyTheRowsThatItPromises(String state, String parts, boolean passes)
      throws SQLException {
    String token = checker.begin("insert", null);
    checker.end(token, state, "the message");

    checker.check(() -> Map.of(token, parts.chars().mapToObj(digit -> digit - '0').toList()));

    assertThat(report.passed()).isEqualTo(passes);
  }

  @Test
  void violationNamesFormStateAndFault() throws SQLException {
    ClientFault fault =
        new ClientFault(ClientFault.Stalled.ANSWER, ClientFault.Sequel.QUERY_TIMEOUT);
    String token = checker.begin("select function", fault);
    checker.end(token, "57014", "");

    checker.check(() -> Map.of(token, TokenChecker.PARTS));

    assertThat(report.text())
        .contains(
            "VIOLATION in select function with 57014: promised \"never\", but billing-token-0 has"
                + " the parts [1, 2] (stalled answer, then query timeout)");
  }

  @Test
  void acknowledgedWriteWithoutAnyRowFails() throws SQLException {
    checker.end(checker.begin("insert", null), TokenChecker.SUCCESS, "");

    checker.check(Map::of);

    assertThat(report.passed()).isFalse();
  }

  @Test
  void writesThatEndOrBeginWhileTheRowsAreReadPass() throws SQLException {
    String earlier = checker.begin("insert", null);

    checker.check(() -> {
      checker.end(earlier, TokenChecker.SUCCESS, "");
      return Map.of(checker.begin("insert", null), TokenChecker.PARTS);
    });

    assertThat(report.passed()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "insert, safe, 00000, true, true, true",
    "insert, safe, 00000, true, false, false",
    "insert, safe, 57014, false, true, false",
    "insert, in flight, 00000, true, false, true",
    "insert, in flight, 00000, true, true, true",
    "insert, in flight, 00000, false, true, false",
    "insert, lost, 00000, true, false, true",
    "insert, lost, 00000, false, false, false",
    "insert, lost, 00000, false, true, false",
    "insert, lost, 08007, true, true, false",
    "insert, lost, 08007, false, true, false",
    "insert, lost, 57P01, true, false, false",
    "insert, new, 00000, false, true, true",
    "insert, new, 08007, true, false, false",
    "web port, lost, 00000, false, true, true",
    "web port, lost, 00000, false, false, false",
    "web port, lost, 00000, true, true, false"
  })
  void recoveryMayLoseOnlyLateWritesThatTheOldCopyHas(
      String form, String when, String state, boolean inOld, boolean inNew, boolean passes)
      throws SQLException {
    List<Runnable> steps =
        new ArrayList<>(
            List.of(checker::markSafeWrites, checker::markLostWrites, checker::markNewHistory));
    steps.add(
        List.of("safe", "in flight", "lost", "new").indexOf(when),
        () -> checker.end(checker.begin(form, null), state, ""));
    steps.forEach(Runnable::run);
    Map<String, List<Integer>> row = Map.of("billing-token-0", TokenChecker.PARTS);

    checker.examine(inOld ? row : Map.of());
    checker.check(() -> inNew ? row : Map.of());

    assertThat(report.passed()).isEqualTo(passes);
  }

  @Test
  void tokenOfAnotherDatabaseFails() throws SQLException {
    checker.check(() -> Map.of("stock-token-0", List.of(1, 2)));

    assertThat(report.text()).contains("no write has stored {stock-token-0=[1, 2]}");
  }
}
