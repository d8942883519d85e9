package dev.lockstep.testkit.migrations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.lockstep.testkit.junit.LockstepExtension;
import java.util.List;
import java.util.Random;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Each tool empties any database, of both kinds. {@code -Dlockstep.clean.cases=N} generates more
 * schemas, and {@code -Dlockstep.clean.seed=N} starts with the schema that a failure names.
 */
@Tag("slow")
final class CleanIT {
  private static final int CASES = Integer.getInteger("lockstep.clean.cases", 8);

  @RegisterExtension
  static final LockstepExtension SQLITE = LockstepExtension.oneNode().inSqliteMode();

  @RegisterExtension static final LockstepExtension STANDARD = LockstepExtension.oneNode();

  enum Tool {
    FLYWAY,
    JUNIT
  }

  @ParameterizedTest
  @EnumSource
  void twoTablesAndTheirJoinTableAreDropped(Tool tool) {
    assertCleans(
        tool,
        "a join table",
        List.of(
            "CREATE TABLE account (id BIGINT PRIMARY KEY)",
            "CREATE TABLE team (id BIGINT PRIMARY KEY)",
            "CREATE TABLE team_member (account_id BIGINT REFERENCES account ON DELETE CASCADE,"
                + " team_id BIGINT REFERENCES team ON DELETE CASCADE)"));
  }

  @ParameterizedTest
  @EnumSource
  void routinesAreDroppedWithTheirTriggersAndViews(Tool tool) throws Exception {
    fillAndClean(
        tool,
        STANDARD,
        List.of(
            "CREATE TYPE mood AS ENUM ('calm')",
            "CREATE TABLE note (mood mood)",
            "INSERT INTO note VALUES ('calm')",
            "CREATE FUNCTION notes(m mood) RETURNS SETOF note LANGUAGE sql AS 'SELECT * FROM note'",
            "CREATE VIEW calm AS SELECT * FROM notes('calm')",
            "CREATE FUNCTION deny() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN RAISE 'no'; END$$",
            "CREATE TRIGGER early BEFORE DELETE ON note FOR EACH ROW EXECUTE FUNCTION deny()",
            "CREATE TRIGGER late AFTER DELETE ON note FOR EACH ROW EXECUTE FUNCTION deny()"));
  }

  @ParameterizedTest
  @EnumSource
  void generatedSchemasAreDropped(Tool tool) {
    long seed = Long.getLong("lockstep.clean.seed", new Random().nextLong());
    for (int i = 0; i < CASES; i++) {
      assertCleans(tool, "seed " + seed, GeneratedSchema.statements(seed));
      seed = new Random(seed).nextLong();
    }
  }

  private static void assertCleans(Tool tool, String name, List<String> schema) {
    for (LockstepExtension node : List.of(SQLITE, STANDARD)) {
      assertThatCode(() -> fillAndClean(tool, node, schema))
          .as("%s:%n%s", name, String.join(";\n", schema))
          .doesNotThrowAnyException();
    }
  }

  private static void fillAndClean(Tool tool, LockstepExtension node, List<String> schema)
      throws Exception {
    try (OneConnectionPool pool = new OneConnectionPool(node.jdbcUrl())) {
      pool.execute("PRAGMA foreign_keys = OFF");
      pool.execute(schema.toArray(String[]::new));
      pool.execute("PRAGMA foreign_keys = ON");

      switch (tool) {
        case FLYWAY -> Flyway.configure().dataSource(pool).cleanDisabled(false).load().clean();

        case JUNIT -> node.beforeEach(null);
      }

      assertThat(pool.strings("SELECT name FROM sqlite_schema WHERE name NOT GLOB 'sqlite_*'"))
          .isEmpty();
      assertThat(pool.strings("SELECT * FROM lockstep.feeds")).isEmpty();
      assertThat(pool.strings("PRAGMA foreign_keys")).containsExactly("1");
    }
  }
}
