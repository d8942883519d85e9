package dev.lockstep.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.testkit.junit.LockstepExtension;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;

/** On a database of SQLite's kind, no library gets a dialect that the application has not named. */
@Tag("slow")
final class SqliteKindIT {
  @RegisterExtension
  static final LockstepExtension LOCKSTEP = LockstepExtension.oneNode().inSqliteMode();

  private static final String DIALECT = "org.hibernate.community.dialect.SQLiteDialect";
  private static final String WITHOUT_DATA_JDBC = "spring.data.jdbc.repositories.enabled=false";

  @Test
  void jpaIsRefusedAlthoughADialectIsOnTheClassPath() {
    assertThatThrownBy(() -> start(WITHOUT_DATA_JDBC).close())
        .hasStackTraceContaining("the database is of SQLite's kind");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"spring.jpa.database-platform", "spring.jpa.properties.hibernate.dialect"})
  void jpaWorksWithANamedDialect(String setting) {
    try (ConfigurableApplicationContext shop = start(WITHOUT_DATA_JDBC, setting + "=" + DIALECT)) {
      shop.getBean(JdbcClient.class)
          .sql("CREATE TABLE artist (id INTEGER PRIMARY KEY, name TEXT, fame INT, version INT)")
          .update();

      assertThat(shop.getBean(Artists.class).save(new Artist("Queen", 1)).id).isOne();
    }
  }

  @Test
  void springDataJdbcIsRefused() {
    assertThatThrownBy(() -> start("spring.jpa.database-platform=" + DIALECT).close())
        .hasStackTraceContaining("Cannot determine a dialect");
  }

  private static ConfigurableApplicationContext start(String... settings) {
    return new SpringApplicationBuilder(Shop.class)
        .web(WebApplicationType.NONE)
        .properties(
            "spring.datasource.url=" + LOCKSTEP.jdbcUrl(),
            "spring.flyway.enabled=false",
            "spring.main.banner-mode=off",
            "spring.main.register-shutdown-hook=false")
        .properties(settings)
        .run();
  }
}
