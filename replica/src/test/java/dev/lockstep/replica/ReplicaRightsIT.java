package dev.lockstep.replica;

import static dev.lockstep.replica.Replicas.connect;
import static dev.lockstep.replica.Replicas.execute;
import static dev.lockstep.replica.Replicas.localRows;
import static dev.lockstep.replica.Replicas.patiently;
import static dev.lockstep.replica.Replicas.remoteRows;
import static dev.lockstep.replica.Replicas.rows;
import static dev.lockstep.replica.Replicas.status;
import static dev.lockstep.replica.Replicas.url;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.jdbc.spi.RemoteReason;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The file holds only what its user may read. */
@Tag("slow")
final class ReplicaRightsIT extends ShopFixture {
  @BeforeAll
  void createAdministrator() throws SQLException {
    try (Connection anybody = connect(plainUrl())) {
      execute(anybody, "CREATE USER admin SUPERUSER PASSWORD 'admin-password'");
    }
  }

  @Override
  String plainUrl() {
    return url(cluster) + "&user=admin&password=admin-password";
  }

  private Connection connectAsShop() throws SQLException {
    execute(
        node,
        "DROP USER IF EXISTS shop",
        "CREATE USER shop PASSWORD 'shop-password'",
        "GRANT SELECT ON catalog, product, price, orders TO shop");
    return readyReplica("user", "shop", "password", "shop-password");
  }

  private String contentOfFiles() throws IOException {
    StringBuilder content = new StringBuilder();
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.toList()) {
        content.append(Files.readString(file, StandardCharsets.ISO_8859_1));
      }
    }
    return content.toString();
  }

  @Test
  void fileIsPrivateAndHasNothingFromOutsideTheFeed() throws Exception {
    connectAsShop().close();

    assertThat(contentOfFiles())
        .contains("toast", "wholesale")
        .doesNotContain("confidential", "orders", "password", "SCRAM");
    assertThat(Files.getPosixFilePermissions(directory.resolve("replica.db")))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
  }

  @Test
  void revokedTableLeavesTheFile() throws Exception {
    try (Connection shop = connectAsShop()) {
      assertThat(localRows(shop, "SELECT cents FROM price")).containsExactly("100");

      execute(node, "REVOKE SELECT ON price FROM shop");

      assertThatThrownBy(() -> rows(shop, "SELECT cents FROM price"))
          .hasFieldOrPropertyWithValue("SQLState", "42501");
      execute(node, "INSERT INTO price VALUES ('retail', 150)");
      assertThat(localRows(shop, NAMES)).hasSize(2);
    }
    assertThat(contentOfFiles()).contains("toast").doesNotContain("wholesale", "retail");
  }

  @Test
  void revokedFeedDeletesTheFileUntilItIsGrantedAgain() throws SQLException {
    try (Connection shop = connectAsShop()) {
      execute(node, "REVOKE SELECT ON catalog FROM shop");

      patiently().until(() -> Files.notExists(directory.resolve("replica.db")));
      assertThat(remoteRows(shop, RemoteReason.NOT_READY, NAMES)).hasSize(2);

      execute(node, "GRANT SELECT ON catalog TO shop");
      assertThat(localRows(shop, NAMES)).hasSize(2);
    }
  }

  @Test
  void sessionWithAnotherRoleReadsAtANode() throws SQLException {
    try (Connection shop = connectAsShop()) {
      execute(node, "CREATE ROLE guest", "GRANT guest TO shop", "GRANT SELECT ON product TO guest");
      assertThat(localRows(shop, "SELECT cents FROM price")).containsExactly("100");

      execute(shop, "SET ROLE guest");

      assertThatThrownBy(() -> rows(shop, "SELECT cents FROM price"))
          .hasFieldOrPropertyWithValue("SQLState", "42501");
      assertThat(remoteRows(shop, RemoteReason.UNSUPPORTED, NAMES)).hasSize(2);
      execute(shop, "RESET ROLE");
      assertThat(localRows(shop, NAMES)).hasSize(2);
    }
  }

  @Test
  void tableOfAClosedSchemaLeavesTheFile() throws Exception {
    execute(
        node,
        "CREATE SCHEMA hr",
        "CREATE TABLE hr.pay (note TEXT PRIMARY KEY)",
        "INSERT INTO hr.pay VALUES ('generous')",
        "DROP FEED catalog",
        "CREATE FEED catalog ON product, hr.pay KEEP 1 HOUR",
        "GRANT USAGE ON SCHEMA hr TO PUBLIC",
        "GRANT SELECT ON hr.pay TO PUBLIC");
    try (Connection shop = connectAsShop()) {
      assertThat(localRows(shop, "SELECT note FROM hr.pay")).containsExactly("generous");

      execute(node, "REVOKE USAGE ON SCHEMA hr FROM PUBLIC");

      assertThatThrownBy(() -> rows(shop, "SELECT note FROM hr.pay"))
          .hasFieldOrPropertyWithValue("SQLState", "42501");
      assertThat(localRows(shop, NAMES)).hasSize(2);
    } finally {
      execute(node, "DROP FEED catalog", "DROP SCHEMA hr CASCADE");
    }
    assertThat(contentOfFiles()).doesNotContain("generous");
  }

  @Test
  void droppedUserLosesTheFile() throws SQLException {
    try (Connection shop = connectAsShop()) {
      execute(node, "DROP USER shop");

      patiently().until(() -> Files.notExists(directory.resolve("replica.db")));
      assertThat(status(shop).ready()).isFalse();
    }
  }
}
