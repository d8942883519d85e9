package dev.lockstep.testkit.mode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** For the URLs of 0.4.0, an EXECUTE does not turn a routine's program into steps. */
final class UnreachedExecuteIT {
  private static final String SCHEMA =
      """
      CREATE TABLE visit (n int);
      CREATE FUNCTION page(size int, q text) RETURNS text LANGUAGE plpgsql AS $$ BEGIN
        INSERT INTO visit VALUES (size);
        IF q IS NOT NULL THEN EXECUTE q; PERFORM set_config('app.q', q, true); END IF;
        RETURN repeat('x', size); END $$;
      CREATE FUNCTION big_page() RETURNS text LANGUAGE plpgsql AS $$ BEGIN
        RETURN page(2000000, NULL); END $$;
      CREATE PROCEDURE define() LANGUAGE plpgsql AS $$ BEGIN
        CREATE TABLE made (n int); END $$
      """;

  private static final String REACHING = "SELECT page(1, 'DELETE FROM visit')";

  @Test
  void onlyTheNewDialectRunsItAsSteps(@TempDir Path directory) throws Exception {
    try (LocalCluster cluster = LocalCluster.start(directory, 1);
        TypedSession released = TypedSession.open(cluster.jdbcUrl() + "?dialect=postgresql");
        TypedSession plain = TypedSession.open(cluster.jdbcUrl());
        TypedSession newer = TypedSession.open(cluster.jdbcUrl() + "?dialect=postgresql15")) {
      released.run(SCHEMA);

      assertRunsAsProgram(released);
      assertRunsAsProgram(plain);
      assertThat(newer.run("SELECT count(*) FROM visit")).containsExactly("4");

      assertThat(newer.run(REACHING)).containsExactly("x");
      assertThat(newer.run("SELECT count(*) FROM visit")).containsExactly("0");

      // 0.4.0 refused a routine with DDL, so this one runs as steps for every client.
      released.run("CALL define()");
      assertThat(released.run("SELECT count(*) FROM made")).containsExactly("0");
    }
  }

  /** Steps could not return these pages, which exceed 1 MiB. */
  private static void assertRunsAsProgram(TypedSession client) throws SQLException {
    assertThat(client.run("SELECT big_page()").get(0).length()).isEqualTo(2_000_000);
    client.run("DO $$ BEGIN PERFORM big_page(); END $$");
    assertThatThrownBy(() -> client.run(REACHING))
        .hasMessageContaining("needs dialect=postgresql15");
    client.assertRefused("0AL01", REACHING);
  }
}
