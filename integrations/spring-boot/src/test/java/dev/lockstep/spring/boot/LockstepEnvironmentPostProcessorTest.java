package dev.lockstep.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;

class LockstepEnvironmentPostProcessorTest {
  private static final String DRIVER = "spring.datasource.driver-class-name";

  private static StandardEnvironment of(Map<String, Object> settings) {
    StandardEnvironment environment = new StandardEnvironment();
    environment.getPropertySources().addFirst(new MapPropertySource("application", settings));
    new LockstepEnvironmentPostProcessor()
        .postProcessEnvironment(environment, new SpringApplication());
    return environment;
  }

  @Test
  void urlBringsOnlyTheDriver() {
    StandardEnvironment environment =
        of(Map.of("spring.datasource.url", "jdbc:lockstep://a,b,c/shop"));

    assertThat(
            environment
                .getPropertySources()
                .get(LockstepEnvironmentPostProcessor.DEFAULTS)
                .getSource())
        .isEqualTo(Map.of(DRIVER, "dev.lockstep.jdbc.Driver"));
  }

  @Test
  void driverReplacesPgjdbc() {
    StandardEnvironment environment =
        of(
            Map.of(
                "spring.datasource.url",
                "jdbc:lockstep://a/shop",
                DRIVER,
                "org.postgresql.Driver"));

    assertThat(environment.getProperty(DRIVER)).isEqualTo("dev.lockstep.jdbc.Driver");
  }

  @Test
  void transactionsStayFailedWhereQuartzKeepsItsJobs() {
    String property = "spring.datasource.hikari.data-source-properties.requireRollback";
    String url = "jdbc:lockstep://a/shop";
    assertThat(
            of(Map.of("spring.datasource.url", url, "spring.quartz.job-store-type", "jdbc"))
                .getProperty(property))
        .isEqualTo("true");
    assertThat(of(Map.of("spring.datasource.url", url)).containsProperty(property)).isFalse();
  }

  @Test
  void settingsStandBeforeDefaults() {
    StandardEnvironment environment =
        of(
            Map.of(
                "spring.datasource.url", "jdbc:lockstep://a/shop", DRIVER, "com.example.Wrapper"));
    assertThat(environment.getProperty(DRIVER)).isEqualTo("com.example.Wrapper");
    assertThat(
            environment
                .getPropertySources()
                .get(LockstepEnvironmentPostProcessor.DEFAULTS)
                .containsProperty(DRIVER))
        .isFalse();
  }

  @Test
  void otherDatabasesAreLeftAlone() {
    StandardEnvironment environment = of(Map.of("spring.datasource.url", "jdbc:h2:mem:shop"));
    assertThat(environment.containsProperty(DRIVER)).isFalse();
  }
}
