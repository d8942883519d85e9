package dev.lockstep.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class BootVersionTest {
  @Test
  void onlyUnsupportedVersionsAreToldWhichAreNeeded() {
    assertThat(BootVersion.warning("2.7.18").orElseThrow()).contains("3.5 or 4", "2.7.18");
    assertThat(BootVersion.warning("3.5.15")).isEmpty();
    assertThat(BootVersion.warning("4.1.2")).isEmpty();
    assertThat(BootVersion.warning(null)).isEmpty();
  }
}
