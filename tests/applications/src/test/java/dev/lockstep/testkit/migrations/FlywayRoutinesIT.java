package dev.lockstep.testkit.migrations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Flyway splits, runs and cleans migrations with routines. */
@Tag("slow")
final class FlywayRoutinesIT {
  private static final String SCRIPT =
      """
      CREATE TYPE mood AS ENUM ('ok');
      CREATE TABLE box (id INT PRIMARY KEY);
      CREATE TABLE item (n INT, box INT REFERENCES box ON DELETE SET NULL);
      CREATE FUNCTION twice(a int, m mood = 'ok') RETURNS int BEGIN ATOMIC
        SELECT CASE WHEN a > 0 THEN 2 * a END;
      END;
      CREATE PROCEDURE idle() BEGIN ATOMIC END;
      CREATE FUNCTION doubled() RETURNS trigger AS $body$
      BEGIN NEW.n := twice(NEW.n); RETURN NEW; END;
      $body$ LANGUAGE plpgsql;
      CREATE OR REPLACE TRIGGER t BEFORE INSERT OR UPDATE ON item
        FOR EACH ROW EXECUTE PROCEDURE doubled();
      CREATE VIEW more AS SELECT twice(n) AS n FROM item;
      CREATE FUNCTION all_more() RETURNS SETOF more LANGUAGE sql AS 'SELECT * FROM more;';
      CREATE VIEW few AS SELECT n FROM item;
      CREATE FUNCTION all_few() RETURNS SETOF few LANGUAGE sql AS 'SELECT * FROM few;';
      INSERT INTO item (n) VALUES (1);
      CREATE MATERIALIZED VIEW kept AS SELECT n FROM few;
      CREATE MATERIALIZED VIEW also_kept AS SELECT twice(n) AS n FROM kept;
      """;

  @Test
  void migratesAgainAfterClean(@TempDir Path data, @TempDir Path scripts) throws Exception {
    Files.writeString(scripts.resolve("V1__routines.sql"), SCRIPT);
    try (LocalCluster node = LocalCluster.start(data, 1);
        Connection connection = DriverManager.getConnection(node.jdbcUrl());
        Statement statement = connection.createStatement()) {
      Flyway flyway =
          Flyway.configure()
              .dataSource(node.jdbcUrl(), null, null)
              .locations("filesystem:" + scripts)
              .cleanDisabled(false)
              .load();

      flyway.migrate();
      flyway.clean();
      flyway.migrate();

      try (ResultSet row = statement.executeQuery("SELECT n FROM more")) {
        row.next();
        assertThat(row.getInt(1)).isEqualTo(4);
      }
    }
  }
}
