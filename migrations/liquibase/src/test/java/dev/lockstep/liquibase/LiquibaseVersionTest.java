package dev.lockstep.liquibase;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class LiquibaseVersionTest {
  @Test
  void onlyUnsupportedVersionsAreToldWhichAreNeeded() {
    assertThat(List.of("4.9.1", "4.3.3", "6.0.0"))
        .allSatisfy(version ->
            assertThat(LiquibaseVersion.problemWith(version)).contains("4.33 or 5", version));
    assertThat(List.of("4.33.0", "5.0.4", "DEV"))
        .map(LiquibaseVersion::problemWith)
        .containsOnlyNulls();
  }
}
