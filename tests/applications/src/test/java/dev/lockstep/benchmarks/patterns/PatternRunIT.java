package dev.lockstep.benchmarks.patterns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Named.named;

import dev.lockstep.benchmarks.patterns.UsagePattern.Role;
import dev.lockstep.testkit.junit.LockstepExtension;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The patterns on one node, with a few attempts of each client and a tiny table for the jobs. */
@Tag("slow")
final class PatternRunIT {
  private static final String TABLE = "CREATE TABLE t (id BIGINT PRIMARY KEY)";

  @RegisterExtension
  static final LockstepExtension LOCKSTEP = LockstepExtension.oneNode().withPostgres15Dialect();

  static Stream<Named<UsagePattern>> patterns() {
    return Stream.concat(RequestPatterns.all().stream(), JobPatterns.all(200).stream())
        .map(pattern -> named(pattern.name(), pattern));
  }

  @ParameterizedTest
  @MethodSource("patterns")
  void patternKeepsItsInvariantWithoutAnError(UsagePattern pattern) throws Exception {
    Tally tally = run(pattern);

    assertThat(tally.invariantHolds()).isTrue();
    assertThat(tally.errors()).isEmpty();
    assertThat(tally.attempts()).isGreaterThanOrEqualTo(8);
  }

  @Test
  void failedAttemptIsCountedAndNotRepeated() throws Exception {
    Role job = Role.job("INSERT INTO t VALUES (1), (1)");

    assertThat(run(new UsagePattern("duplicate", TABLE, ":job = 0", job)))
        .hasToString("1/1 (23505)");
  }

  @Test
  void brokenInvariantIsReported() throws Exception {
    Role job = Role.job("INSERT INTO t VALUES (1), (2)");

    assertThat(run(new UsagePattern("twice", TABLE, "(SELECT count(*) FROM t) = :job", job)))
        .hasToString("0/1, **invariant broken**");
  }

  @Test
  void mistakeInAPatternEndsTheRun() {
    Role reader = Role.transactions("reader", 2, client -> client.number("SELECT id FROM t"));

    assertThatThrownBy(() -> run(new UsagePattern("no row", TABLE, "true", reader)))
        .hasCauseInstanceOf(IndexOutOfBoundsException.class);
  }

  private static Tally run(UsagePattern pattern) throws Exception {
    return PatternRun.run(pattern, LOCKSTEP.jdbcUrl(), Duration.ZERO);
  }
}
