package dev.lockstep.testkit.mode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The rights that PostgreSQL's definitions and sequence functions need. */
@Tag("slow")
final class DefinitionRightsIT {
  private static final String FORBIDDEN =
      """
      CREATE TYPE other AS ENUM ('a')
      ALTER TYPE mood RENAME VALUE 'sad' TO 'low'
      DROP TYPE mood CASCADE
      CREATE DOMAIN amount AS INT
      ALTER SEQUENCE item_id_seq RESTART
      TRUNCATE item RESTART IDENTITY CASCADE
      SELECT * INTO copy FROM item
      SELECT setval('item_id_seq', 9)
      SELECT setval('s', 9)
      SELECT last_value FROM s
      SELECT nextval('secret_id_seq')
      INSERT INTO item (id) VALUES (nextval('s'))
      """;

  @Test
  void userWhoMayInsertTakesKeysAndChangesNothingElse(@TempDir Path directory) throws Exception {
    try (LocalCluster cluster = LocalCluster.start(directory, 1)) {
      try (TypedSession first = TypedSession.open(cluster.jdbcUrl())) {
        first.run("CREATE TYPE mood AS ENUM ('sad'); CREATE SEQUENCE s");
        first.run("CREATE TABLE item (id SERIAL PRIMARY KEY, n SERIAL, m mood)");
        first.run("CREATE TABLE secret (id SERIAL PRIMARY KEY)");
        first.run("CREATE USER boss SUPERUSER PASSWORD 'long-enough'");
      }
      String url = cluster.jdbcUrl() + "?password=long-enough&user=";
      try (TypedSession boss = TypedSession.open(url + "boss")) {
        boss.run("CREATE USER clerk PASSWORD 'long-enough'");
        boss.run("GRANT SELECT, INSERT ON item TO clerk");
      }
      try (TypedSession clerk = TypedSession.open(url + "clerk")) {
        clerk.run("BEGIN");
        clerk.run("INSERT INTO item (m) VALUES (lower('SAD')::mood)");
        assertThat(clerk.run("SELECT currval('item_id_seq')")).containsExactly("1");
        clerk.run("COMMIT");
        assertThat(clerk.run("SELECT nextval('item_id_seq')")).containsExactly("2");
        for (String statement : FORBIDDEN.lines().toList()) {
          clerk.assertRefused("42501", statement);
        }
      }
    }
  }
}
