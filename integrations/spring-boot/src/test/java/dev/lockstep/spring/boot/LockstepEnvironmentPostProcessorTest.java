package dev.lockstep.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;

class LockstepEnvironmentPostProcessorTest {
  private static final String DRIVER = "spring.datasource.driver-class-name";
  private static final String TARGET =
      "spring.datasource.hikari.data-source-properties.targetServerType";
  private static final String CONSISTENCY =
      "spring.datasource.hikari.data-source-properties.readConsistency";

  private static StandardEnvironment of(Map<String, Object> settings) {
    StandardEnvironment environment = new StandardEnvironment();
    environment.getPropertySources().addFirst(new MapPropertySource("application", settings));
    new LockstepEnvironmentPostProcessor()
        .postProcessEnvironment(environment, new SpringApplication());
    return environment;
  }

  @Test
  void urlBringsTheDriverAndReadsAtFollowers() {
    StandardEnvironment environment =
        of(Map.of("spring.datasource.url", "jdbc:lockstep://a,b,c/shop"));
    assertThat(environment.getProperty(DRIVER)).isEqualTo("dev.lockstep.jdbc.Driver");
    assertThat(environment.getProperty(TARGET)).isEqualTo("preferFollower");
    assertThat(environment.getProperty(CONSISTENCY)).isEqualTo("process");
  }

  @Test
  void librariesWithoutAScriptForSqliteLoadAnother() {
    StandardEnvironment environment =
        of(
            Map.of(
                "spring.datasource.url",
                "jdbc:lockstep://a/shop",
                "spring.integration.jdbc.platform",
                "hsqldb"));
    assertThat(environment.getProperty("spring.quartz.jdbc.platform")).isEqualTo("h2");
    assertThat(environment.getProperty("spring.session.jdbc.platform")).isEqualTo("h2");
    assertThat(environment.getProperty("spring.integration.jdbc.platform")).isEqualTo("hsqldb");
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
  void urlStandsBeforeDefaults() {
    StandardEnvironment environment =
        of(
            Map.of(
                "spring.datasource.url",
                "jdbc:lockstep://a/shop?readConsistency=linearizable&targetServerType=primary"));
    assertThat(environment.containsProperty(TARGET)).isFalse();
    assertThat(environment.containsProperty(CONSISTENCY)).isFalse();
  }

  @Test
  void settingsStandBeforeDefaults() {
    StandardEnvironment environment =
        of(Map.of("spring.datasource.url", "jdbc:lockstep://a/shop", TARGET, "any"));
    assertThat(environment.getProperty(TARGET)).isEqualTo("any");
    assertThat(
            environment
                .getPropertySources()
                .get(LockstepEnvironmentPostProcessor.DEFAULTS)
                .containsProperty(TARGET))
        .isFalse();
  }

  @Test
  void applicationForPostgresqlGetsOnlyTheDriverEvenIfItNamesPgjdbc() {
    for (String url :
        List.of(
            "jdbc:lockstep://a/shop?dialect=postgresql15",
            "jdbc:lockstep://a/shop?dialect=postgresql",
            "jdbc:lockstep:postgresql://a/shop")) {
      StandardEnvironment environment =
          of(Map.of("spring.datasource.url", url, DRIVER, "org.postgresql.Driver"));
      assertThat(environment.getProperty(DRIVER)).isEqualTo("dev.lockstep.jdbc.Driver");
      assertThat(
              List.of(
                  TARGET,
                  CONSISTENCY,
                  "spring.jpa.database-platform",
                  "spring.quartz.jdbc.platform"))
          .noneMatch(environment::containsProperty);
    }
  }

  @Test
  void poolMayChooseTheDialect() {
    for (String dialect : List.of("postgresql15", "postgresql")) {
      StandardEnvironment environment =
          of(
              Map.of(
                  "spring.datasource.url",
                  "jdbc:lockstep://a/shop",
                  LockstepUrl.OF_POOL + "dialect",
                  dialect));
      assertThat(environment.containsProperty(TARGET)).isFalse();
    }
  }

  @Test
  void otherDatabasesAreLeftAlone() {
    StandardEnvironment environment = of(Map.of("spring.datasource.url", "jdbc:h2:mem:shop"));
    assertThat(environment.containsProperty(DRIVER)).isFalse();
    assertThat(environment.containsProperty(TARGET)).isFalse();
  }
}
