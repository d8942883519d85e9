package dev.lockstep.testkit.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Driver;
import java.sql.DriverPropertyInfo;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The file that DBeaver imports names the real driver class, jar, URL and port. */
final class DBeaverDriverTest {
  @ParameterizedTest
  @ValueSource(strings = {"postgresql", "generic", "sqlite"})
  void theDefinitionNamesTheDriverItsUrlAndItsPort(String provider) throws Exception {
    DBeaverDriver definition = DBeaverDriver.read(provider);
    Driver driver = definition.load();
    assertThat(driver.acceptsURL(definition.url("db1,db2,db3", "shop"))).isTrue();
    assertThat(definition.library())
        .endsWith(
            "/lockstep-jdbc-"
                + driver.getMajorVersion()
                + "."
                + driver.getMinorVersion()
                + ".0.jar");
    // The port of a node whose URL names none.
    assertThat(definition.port()).isEqualTo(7400);
    assertThat(definition.urlTemplate()).contains("{host}[:{port}]/");
  }

  @Test
  void newConnectionsGetTheProviderOfPostgresql() throws Exception {
    DBeaverDriver definition = DBeaverDriver.read("postgresql");
    assertThat(definition.id()).isEqualTo("lockstep-postgresql");
    assertThat(definition.properties()).doesNotContainKey("dialect");
  }

  @Test
  void connectionsSavedForTheGenericProviderKeepTheirDefinition() throws Exception {
    DBeaverDriver definition = DBeaverDriver.read("generic");
    assertThat(definition.id()).isEqualTo("lockstep-standard");
    assertThat(definition.properties()).doesNotContainKey("dialect");
    assertThat(definition.parameters())
        .containsEntry("meta-model", "postgresql")
        .containsEntry("omit-catalog", "true")
        .containsEntry("supports-stored-code", "true");
  }

  @Test
  void connectionsSavedForSqlitesModelKeepTheirDefinition() throws Exception {
    DBeaverDriver definition = DBeaverDriver.read("sqlite");
    assertThat(definition.id()).isEqualTo("lockstep");
    assertThat(definition.parameters())
        .containsEntry("meta-model", "sqlite")
        .containsEntry("supports-struct-cache", "false")
        .containsEntry("supports-stored-code", "false");
  }

  @ParameterizedTest
  @ValueSource(strings = {"postgresql", "generic", "sqlite"})
  void usersCanLogIn(String provider) throws Exception {
    assertThat(DBeaverDriver.read(provider).anonymous()).isFalse();
  }

  @Test
  void thePageOfPropertiesHasDescriptionsAndChoices() throws Exception {
    DBeaverDriver definition = DBeaverDriver.read("generic");
    DriverPropertyInfo[] all =
        definition.load().getPropertyInfo(definition.url("db1", "shop"), new Properties());
    assertThat(all).allSatisfy(property -> assertThat(property.description).isNotBlank());
    assertThat(all).anySatisfy(property -> assertThat(property.choices).contains("optimistic"));
  }
}
