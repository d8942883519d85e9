package dev.lockstep.web;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The same statements in the standard SQL mode. */
@Tag("slow")
final class StandardModeRedefinedColumnIT extends RedefinedColumnIT {
  @BeforeAll
  static void switchMode() {
    client.run("ALTER DATABASE SET sql_mode = standard");
  }

  @Test
  @Override
  void valuesKeepFittingTheirType() {
    client.run("ALTER TABLE club ALTER COLUMN rival TO rival integer NOT NULL");

    assertThat(client.run("SELECT sql FROM sqlite_schema AS stored_schema WHERE name = 'club'"))
        .containsPattern("rival integer[^,]*CHECK");
    assertThat(client.stream().error("UPDATE club SET rival = 'x'")).endsWith("22P02");
    assertThat(client.attempt("ALTER TABLE club ALTER COLUMN note TO note integer").body())
        .contains("another type");
  }
}
