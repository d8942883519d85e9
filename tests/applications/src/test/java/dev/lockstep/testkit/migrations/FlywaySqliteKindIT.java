package dev.lockstep.testkit.migrations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.testkit.junit.LockstepExtension;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Flyway on a database of SQLite's kind, with the plug-in and with its own type for SQLite. */
@Tag("flyway")
@Tag("slow")
final class FlywaySqliteKindIT {
  private static final int MIGRATIONS = 3;

  @RegisterExtension
  static final LockstepExtension NODE = LockstepExtension.oneNode().inSqliteMode();

  @ParameterizedTest
  @ValueSource(strings = {"main", "public"})
  void commandsWorkWithEitherNameOfTheSchema(String schema, Connection connection)
      throws SQLException {
    Flyway flyway = flyway().schemas(schema).load();

    assertThat(flyway.migrate().databaseType).isEqualTo("Lockstep");
    assertThat(flyway.info().applied()).hasSize(MIGRATIONS);
    assertThat(flyway().load().info().pending()).isEmpty();
    flyway.validate();
    assertThat(ComparableRows.of(connection, "SELECT count(*) AS n FROM note"))
        .containsExactly("{n=5001}");

    flyway.clean();
    assertThat(
            ComparableRows.of(
                connection, "SELECT name FROM sqlite_master WHERE name NOT LIKE 'sqlite%'"))
        .isEmpty();
    assertThat(flyway.migrate().migrationsExecuted).isEqualTo(MIGRATIONS);
  }

  @Test
  void otherSchemasAreRefused() {
    assertThatThrownBy(flyway().schemas("app").load()::migrate)
        .hasMessageContaining("the schema main only");
  }

  /** It takes Lockstep's own tables for the user's, as it does with sqlite_stat1. */
  @Test
  void flywaysOwnSqliteTypeMigratesFromABaseline(Connection connection) throws SQLException {
    FluentConfiguration withoutPlugIn = flyway().dataSource(hideDriver(NODE.dataSource()));
    assertThatThrownBy(withoutPlugIn.load()::migrate)
        .isInstanceOf(FlywayException.class)
        .hasMessageContaining("non-empty schema");

    Flyway fromBaseline = withoutPlugIn.baselineOnMigrate(true).baselineVersion("0").load();
    assertThat(fromBaseline.migrate().databaseType).isEqualTo("SQLite");
    fromBaseline.validate();

    assertThat(flyway().load().migrate().migrationsExecuted).isZero();
    assertThat(
            ComparableRows.of(
                connection,
                "SELECT group_concat(version ORDER BY installed_rank) AS v FROM"
                    + " flyway_schema_history"))
        .containsExactly("{v=0,1,2,3}");
  }

  private static FluentConfiguration flyway() {
    return Flyway.configure()
        .dataSource(NODE.jdbcUrl(), null, null)
        .locations("classpath:flyway")
        .cleanDisabled(false);
  }

  /** Our plug-in knows its connections by their driver's name; it leaves these to Flyway. */
  private static DataSource hideDriver(DataSource dataSource) {
    return override(
        DataSource.class,
        dataSource,
        "getConnection",
        connection ->
            override(
                Connection.class,
                (Connection) connection,
                "getMetaData",
                metaData ->
                    override(
                        DatabaseMetaData.class,
                        (DatabaseMetaData) metaData,
                        "getDriverName",
                        name -> "hidden")));
  }

  private interface Change {
    Object apply(Object result);
  }

  private static <T> T override(Class<T> type, T delegate, String methodName, Change change) {
    return type.cast(
        Proxy.newProxyInstance(
            FlywaySqliteKindIT.class.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> {
              try {
                Object result = method.invoke(delegate, arguments);
                return method.getName().equals(methodName) ? change.apply(result) : result;
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            }));
  }
}
