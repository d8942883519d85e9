package dev.lockstep.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.node.NodeSecurity;
import dev.lockstep.server.node.Secret;
import dev.lockstep.server.web.WebOptions;
import dev.lockstep.testkit.LocalCluster;
import dev.lockstep.web.server.ClusterAddress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A web port that knows only n1 serves shop, and billing, which lives on n2. Each has a user app.
 */
@Tag("slow")
final class WebDatabasesIT {
  private static final String QUERY = "SELECT owner FROM t";

  private static LocalCluster cluster;
  private static WebPort port;
  private static WebClient shop;
  private static WebClient billing;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    NodeSecurity users =
        new NodeSecurity(null, new Secret("the-secret-of-the-nodes"), new Secret("a"), true);
    cluster =
        LocalCluster.start(
            directory, 2, node -> node.withSecurity(users).withElectionTimeoutMillis(3_000));
    port =
        WebPort.open(
            WebOptions.loopback(0),
            new ClusterAddress(TestPorts.nodesOf(cluster.jdbcUrl("n1")), null),
            TestPorts.limits(2));
    shop = new WebClient(port.uri());
    billing = clientOf("billing");
    await()
        .atMost(TestPorts.PATIENCE)
        .until(() -> shop.as("admin:a").attempt("SELECT 1").status() == 200);
    shop.as("admin:a").run("CREATE DATABASE billing ON NODES (n2)");
    for (String name : List.of("shop", "billing")) {
      clientOf(name)
          .as("admin:a")
          .run(
              "CREATE TABLE t (owner TEXT)",
              "CREATE FEED f ON t KEEP 1 DAY",
              "INSERT INTO t VALUES ('" + name + "')",
              "CREATE USER app PASSWORD '" + name + "' SUPERUSER");
    }
    await()
        .atMost(TestPorts.PATIENCE)
        .until(() -> shop.as("app:shop").attempt(QUERY).status() == 200);
    shop.as("admin:a").run("ALTER USER app NOSUPERUSER", "GRANT SELECT ON t TO app");
    await()
        .atMost(TestPorts.PATIENCE)
        .until(() -> billing.as("app:billing").attempt(QUERY).status() == 200);
  }

  @AfterAll
  static void stop() {
    port.close();
    cluster.close();
  }

  private static WebClient clientOf(String database) {
    return new WebClient(port.uri().resolve("db/" + database + "/"));
  }

  private static String logIn(WebClient client, String user, String password) {
    return client
        .post("api/login", Map.of("user", user, "password", password))
        .json()
        .get("token")
        .asText();
  }

  @Test
  void passwordIsValidInOneDatabase() {
    assertThat(shop.as("app:shop").run(QUERY)).isEqualTo("shop");
    assertThat(billing.as("app:shop").attempt(QUERY).status()).isEqualTo(401);
    assertThat(billing.as("app:billing").run(QUERY)).isEqualTo("billing");
    assertThat(shop.as("app:billing").attempt(QUERY).status()).isEqualTo(401);
    assertThat(billing.attempt(QUERY).status()).isEqualTo(401);
  }

  @Test
  void tokenAndTicketAreValidInOneDatabase() {
    String token = logIn(billing, "app", "billing");
    String ticket = billing.as(token).post("api/ticket", Map.of()).json().get("ticket").asText();

    assertThat(
            List.of("api/cluster", "api/history", "events/feeds/f", "api/backup?ticket=" + ticket))
        .extracting(path -> shop.as(token).get(path).status())
        .containsOnly(401);
    assertThat(shop.as(token).attempt(QUERY).status()).isEqualTo(401);
    assertThat(billing.as(token).post("api/switch", Map.of("database", "shop")).status())
        .isEqualTo(401);
  }

  @Test
  void administratorSwitchesWithoutAPassword() {
    WebClient first = shop.as(logIn(shop, "admin", "a"));
    assertThat(first.get("api/cluster").json().at("/databases/1/name").asText())
        .isEqualTo("billing");

    String token =
        first.post("api/switch", Map.of("database", "billing")).json().get("token").asText();

    assertThat(billing.as(token).run(QUERY)).isEqualTo("billing");
    assertThat(first.attempt(QUERY).status()).isEqualTo(401);
  }

  @Test
  void streamsStayInTheirDatabaseAndTakeNoConnectionsOfAnother() {
    try (ClientStream one = shop.as("admin:a").stream();
        ClientStream two = shop.as("admin:a").stream()) {
      one.run("BEGIN", QUERY);
      two.run("BEGIN", QUERY);

      assertThat(billing.as("admin:a").run(QUERY)).isEqualTo("billing");
      assertThat(
              new ClientStream(billing.as("admin:a"), one.baton())
                  .post(ClientStream.execute(QUERY))
                  .body())
          .contains("STREAM_EXPIRED");
      ClientStream byName = new ClientStream(clientOf("shop").as("admin:a"), one.baton());
      assertThat(byName.run(QUERY)).isEqualTo("shop");
      one.continueWith(byName.baton());
    }
  }

  @Test
  void consoleAndFeedsShowOnlyTheirDatabase() throws IOException {
    WebClient app = billing.as("app:billing");
    shop.as("admin:a").run("SELECT owner AS confidential FROM t");

    assertThat(app.attempt("SELECT * FROM lockstep.statements").body())
        .contains("owner")
        .doesNotContain("confidential");
    assertThat(app.get("api/cluster").json().get("nodes"))
        .singleElement()
        .extracting(node -> node.at("/status/database").asText())
        .isEqualTo("billing");
    assertThat(app.post("api/backups", Map.of()).body()).contains("billing-");
    try (EventClient events = new EventClient(app, "events/feeds/f?after=start", "")) {
      assertThat(events.next().type()).isEqualTo("ready");
      assertThat(events.next().data().toString()).contains("billing");
    }
  }

  @Test
  void nameCanBeDroppedAndUsedAgain() {
    WebClient admin = shop.as("admin:a");
    WebClient scratch = clientOf("scratch").as("admin:a");
    assertThat(scratch.attempt("SELECT 1").status()).isEqualTo(404);
    admin.run("CREATE DATABASE scratch ON NODES (n2)");
    scratch.run("CREATE TABLE old (a INTEGER)");

    admin.run("DROP DATABASE scratch WITH (FORCE)", "CREATE DATABASE scratch ON NODES (n1)");

    // This request gets the pooled connection to the dropped database.
    assertThat(scratch.attempt("SELECT * FROM old").body()).contains("message");
    assertThat(scratch.run("SELECT count(*) FROM sqlite_schema WHERE name = 'old'")).isEqualTo("0");
  }
}
