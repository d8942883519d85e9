package dev.lockstep.cli.dump;

import static dev.lockstep.cli.SecuredCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.cli.SecuredCluster;
import dev.lockstep.cli.SecuredCluster.Database;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A copy gives each role the access that it had. {@code PostgresLoadsDumpIT} gives {@code
 * rights-dumped.sql} to {@code psql}; {@code -Drenew=true} writes that file anew.
 */
final class DumpedRightsIT {
  private static final Path SCRIPTS = Path.of("src/test/resources/dev/lockstep/cli/dump");

  private static SecuredCluster cluster;
  private static Database original;
  private static Path dumped;
  @TempDir private Path directory;

  @BeforeAll
  static void start(@TempDir Path shared) throws Exception {
    cluster = new SecuredCluster(shared.resolve("cluster"));
    original = cluster.create("original", Files.readString(SCRIPTS.resolve("rights.sql")));
    dumped = shared.resolve("original.sql");
    run("dump", original.url("admin"), dumped.toString()).succeeded();
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @Test
  void copyHasTheSameOwnersAndRights() throws Exception {
    Database copy = cluster.create("copy", "");

    String report = run("import", dumped.toString(), copy.url("admin")).succeeded();

    if (Boolean.getBoolean("renew")) {
      Files.writeString(SCRIPTS.resolve("rights-dumped.sql"), Files.readString(dumped));
    }
    assertThat(dumped).hasSameTextualContentAs(SCRIPTS.resolve("rights-dumped.sql"));
    assertThat(Files.readString(dumped)).doesNotContainIgnoringCase("password", "SCRAM", "LOGIN");
    assertThat(report).contains("cannot log in").doesNotContain("Not copied");
    assertThat(copy.grants()).isEqualTo(original.grants());
    for (String line : Files.readAllLines(SCRIPTS.resolve("rights-probes.txt"))) {
      String[] probe = line.split("\\|", -1);
      assertThat(copy.outcome(probe[0], probe[2])).as(line).isEqualTo(probe[1]);
    }
  }

  @Test
  void optionsLeaveOutOwnersAndPrivileges() throws Exception {
    assertThat(dump("--no-owner")).doesNotContain("OWNER TO").contains("GRANT SELECT ON TABLE");
    assertThat(dump("--no-privileges")).contains("OWNER TO").doesNotContain("GRANT");
    assertThat(dump("-Ox")).doesNotContain("OWNER TO", "GRANT", "ROLE");
  }

  @Test
  void importOpensNothingThatTheDatabaseHad() throws Exception {
    Database used =
        cluster.create(
            "used",
            "CREATE ROLE readers; CREATE TABLE theirs (n INT); GRANT ALL ON theirs TO readers");

    String report = run("import", dumped.toString(), used.url("admin")).succeeded();

    assertThat(report).contains("ON ALL TABLES TO \"app\", because the database had other tables");
    for (String role : List.of("app", "ann", "migrations")) {
      assertThat(used.outcome(role, "SELECT * FROM theirs")).as(role).isEqualTo("42501");
    }
    assertThat(used.outcome("app", "SELECT * FROM item")).isEqualTo("ok");
  }

  @Test
  void userWhoCannotCreateRolesLendsNoViewItsRights() throws Exception {
    Database copy =
        cluster.create(
            "migrated",
            """
            CREATE USER migrations PASSWORD 'migrations-password';
            GRANT CREATE TO migrations;
            CREATE ROLE readers
            """);

    String report = run("import", dumped.toString(), copy.url("migrations")).succeeded();

    assertThat(report).contains("the role Tenant's", "it would run with the rights of migrations");
    assertThat(copy.outcome("readers", "SELECT * FROM billing.leak")).isEqualTo("42501");
    assertThat(copy.outcome("readers", "SELECT bills()")).isEqualTo("42501");
    assertThat(copy.grants()).contains("readers|SCHEMA billing|USAGE");
  }

  @Test
  void limitedUserDumpsEverythingOrNothing() throws Exception {
    Database shop =
        cluster.create(
            "limited",
            """
            CREATE USER reader PASSWORD 'reader-password';
            CREATE SCHEMA s;
            CREATE TABLE s.t (id SERIAL PRIMARY KEY, parent INT REFERENCES s.t);
            INSERT INTO s.t VALUES (DEFAULT, NULL), (DEFAULT, 1);
            DELETE FROM s.t WHERE id = 2;
            CREATE SEQUENCE s.numbers;
            CREATE VIRTUAL TABLE docs USING fts5(body);
            INSERT INTO docs VALUES ('word');
            GRANT SELECT ON ALL TABLES TO reader
            """);
    Path file = directory.resolve("limited.sql");

    for (String lacking :
        List.of("USAGE ON SCHEMA s", "SELECT ON SEQUENCE s.numbers", "SELECT ON s.t")) {
      assertThat(run("dump", shop.url("reader"), file.toString()).failed())
          .contains("permission denied");
      assertThat(file).doesNotExist();
      shop.execute("admin", "GRANT " + lacking + " TO reader");
    }
    run("dump", shop.url("reader"), file.toString()).succeeded();

    Path complete = directory.resolve("complete.sql");
    run("dump", shop.url("admin"), complete.toString()).succeeded();
    assertThat(file).hasSameTextualContentAs(complete).content().contains("3, false)");
  }

  @Test
  void databaseOfSqlitesKindKeepsItsRights() throws Exception {
    Database loose =
        cluster.create(
            "loose sql_mode = sqlite",
            """
            CREATE USER app PASSWORD 'app-password';
            CREATE ROLE clerk;
            GRANT SELECT ON ALL TABLES TO app;
            CREATE TABLE t (id INTEGER PRIMARY KEY AUTOINCREMENT);
            INSERT INTO t VALUES (7);
            ALTER TABLE t OWNER TO clerk
            """);
    Database copy = cluster.create("loose_copy sql_mode = sqlite", "");
    String file = directory.resolve("loose.sql").toString();

    run("dump", loose.url("app"), file).succeeded();
    run("import", file, copy.url("admin")).succeeded();

    assertThat(copy.grants()).isEqualTo(loose.grants());
  }

  @Test
  void snapshotKeepsItsSchemaAndRightsAfterASystemTable() throws Exception {
    Database busy =
        cluster.create(
            "busy",
            """
            CREATE USER reader PASSWORD 'reader-password';
            CREATE TABLE open (n INT);
            CREATE TABLE secret (n INT);
            GRANT SELECT ON open TO reader
            """);
    String granted = "SELECT object FROM lockstep.grants WHERE grantee = 'reader'";

    try (Snapshot snapshot = Snapshot.open(busy.url("reader"), new Properties())) {
      assertThat(snapshot.texts(granted)).containsExactly("open");
      busy.execute("admin", "DROP TABLE secret; ALTER TABLE open RENAME TO secret");

      assertThat(snapshot.texts(granted)).containsExactly("open");
      assertThatThrownBy(() -> snapshot.texts("SELECT n FROM secret"))
          .hasFieldOrPropertyWithValue("SQLState", "42501");
    }
  }

  private String dump(String option) throws IOException {
    Path file = directory.resolve(option + ".sql");
    run("dump", option, original.url("admin"), file.toString()).succeeded();
    return Files.readString(file);
  }
}
