package dev.lockstep.server.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StartCheckTest {
  @ParameterizedTest
  @CsvSource({"'', db1", "0.0.0.0:7410, 0.0.0.0", "[::1]:7410, [::1]", "fd00::1:5, fd00::1:5"})
  void onlyAPortIsCutFromABindAddress(String given, String host) {
    assertThat(StartCheck.bound(given, "db1")).isEqualTo(host);
  }
}
