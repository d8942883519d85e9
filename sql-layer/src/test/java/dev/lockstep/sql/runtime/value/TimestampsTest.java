package dev.lockstep.sql.runtime.value;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.LocalDateTime;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Columns hold these texts, so their form never changes. */
final class TimestampsTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "0001-01-01 00:00:00",
        "0987-10-09 05:07:00",
        "2026-01-31 23:59:59.001",
        "2026-01-31 00:00:00.500",
        "2026-01-31 23:59:59.000001",
        "2026-01-31 23:59:59.123450",
        "2026-01-31 23:59:59.000000010",
        "9999-12-31 23:59:59.999999999"
      })
  void textHasAsManyGroupsOfThreeDigitsAsItNeeds(String stored) throws InvalidValueException {
    LocalDateTime moment = LocalDateTime.parse(stored.replace(' ', 'T'));

    assertThat(Timestamps.text(moment)).isEqualTo(stored);
    assertThat(Timestamps.text(moment.toLocalDate())).isEqualTo(stored.substring(0, 10));
  }

  @ParameterizedTest
  @ValueSource(ints = {-1, 0, 10_000})
  void yearOutsideOfFourDigitsIsRefused(int year) {
    assertThatThrownBy(() -> Timestamps.text(LocalDateTime.of(year, 1, 1, 0, 0)))
        .hasMessage("the year is not between 1 and 9999");
  }
}
