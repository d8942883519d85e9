package dev.lockstep.flyway;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.flywaydb.core.api.FlywayException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class FlywayVersionTest {
  @ParameterizedTest
  @ValueSource(strings = {"7.15.0", "8.5.13"})
  void olderVersionIsToldWhichAreNeeded(String version) {
    assertThatThrownBy(() -> FlywayVersion.check(version))
        .isInstanceOf(FlywayException.class)
        .hasMessage("lockstep-flyway needs Flyway 9 to 13, but this is Flyway " + version);
  }

  @ParameterizedTest
  @ValueSource(strings = {"9.22.3", "13.12.2", "14.0.0", "DEV"})
  void otherVersionsMayRun(String version) {
    assertThatCode(() -> FlywayVersion.check(version)).doesNotThrowAnyException();
  }
}
