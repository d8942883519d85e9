package dev.lockstep.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

final class CheckCommandIT {
  @TempDir private Path folder;
  private final StringWriter output = new StringWriter();

  @Test
  void listsEachRefusalWithItsLineAndGoesOn() throws IOException {
    write(
        "V1__shop.sql",
        """
        BEGIN;
        CREATE TABLE item (id INT PRIMARY KEY) TABLESPACE fast;
        CREATE FUNCTION stamp() RETURNS trigger AS $f$ BEGIN ANALYZE; END $f$ LANGUAGE plpgsql;
        CREATE TRIGGER stamped BEFORE UPDATE ON item FOR EACH ROW EXECUTE FUNCTION stamp();
        CREATE TABLE totals (n INT) PARTITION BY RANGE (n);
        COMMIT;
        """);
    write("V2__use.sql", "\ufeffSELECT * FROM totals;\r\nSELECT id,\r\n  prize FROM item;");

    assertThat(check()).isEqualTo(1);
    assertThat(output.toString())
        .containsSubsequence(
            "Refused: ANALYZE is not supported in a trigger function; run",
            "V1__shop.sql:3: CREATE FUNCTION stamp()",
            "PARTITION BY is",
            "V1__shop.sql:5:",
            "no such column: prize",
            "V2__use.sql:3: prize FROM item",
            "Likely follow-ups",
            "V1__shop.sql:4: no such function: stamp",
            "V2__use.sql:1: no such table: totals",
            "V1__shop.sql:2: TABLESPACE is ignored",
            "8 statements in 2 files: 3 refused, 2 likely follow-ups.");
  }

  @Test
  void failsForWhatTheFinalSchemaCannotRun() throws IOException {
    write(
        "V1__a.sql",
        """
        CREATE TABLE old (id INT, tx BIGINT DEFAULT txid_current());
        CREATE TABLE gone (id INT);
        CREATE FUNCTION early() RETURNS int LANGUAGE plpgsql
          AS $$ BEGIN RETURN (SELECT max(id) FROM late); END $$;
        CREATE PROCEDURE orphan() LANGUAGE plpgsql AS $$ BEGIN DELETE FROM gone; END $$;
        CREATE PROCEDURE dynamic() LANGUAGE plpgsql
          AS $$ BEGIN EXECUTE 'SELECT 1'; PERFORM missing(); END $$;
        """);
    write("V2__b.sql", "CREATE TABLE late (id INT); DROP TABLE gone");

    assertThat(check()).isOne();
    assertThat(output.toString())
        .contains(
            "V1__a.sql:1: an INSERT with the defaults of old will fail",
            "procedure orphan will fail if it reaches line 1: no such table: gone",
            "V1__a.sql:6: procedure dynamic will fail",
            "none refused, 3 will fail when used.")
        .doesNotContain("early");

    write("V3__c.sql", "DROP PROCEDURE orphan, dynamic; ALTER TABLE old DROP tx");
    assertThat(check()).as("%s", output).isZero();
  }

  @Test
  void doesNotWarnOfAConcurrentIndexInAScriptOfItsOwn() throws IOException {
    write("V1__a.sql", "CREATE TABLE item (id INT)");
    write("V2__b.sql", "-- For searches.\nCREATE INDEX CONCURRENTLY ON item (id);");

    assertThat(check()).isZero();
    assertThat(output.toString()).doesNotContain("CONCURRENTLY");
  }

  @Test
  void takesACastToARefusedTypeForAFollowUp() throws IOException {
    write("V1__a.sql", "CREATE TYPE pair AS (a INT, b INT); SELECT NULL::pair");

    assertThat(check()).isOne();
    assertThat(output.toString()).contains("1 refused, 1 likely follow-up.");
  }

  @Test
  void goesOnAfterAFailedStatement() throws IOException {
    write("V1__a.sql", "CREATE TABLE a (id INT); SELEKT; INSERT INTO a VALUES (1)");

    assertThat(check()).isOne();
    assertThat(output.toString()).contains("42601").doesNotContain("25P02");
  }

  @Test
  void judgesAsPostgresqlDoesWithOrWithoutADialect() throws IOException {
    write("V1__a.sql", "CREATE TABLE sale (sold TIMESTAMPTZ); CREATE INDEX ON sale ((sold::date))");

    assertThat(check()).isOne();
    assertThat(output.toString()).contains("42P17");
    assertThat(check("--dialect", "postgresql15")).isOne();
    assertThat(output.toString()).contains("42P17");
    assertThat(check("--dialect", "postgresql", "--sql-mode", "sqlite")).isEqualTo(2);
  }

  @Test
  void passesWithPlaceholdersAndUtf16() throws IOException {
    Files.writeString(
        folder.resolve("V1__a.sql"), "CREATE TABLE ${Name} (n INT)", StandardCharsets.UTF_16);
    write("V2__b.sql", "BEGIN; DROP TABLE item; ROLLBACK; INSERT INTO item VALUES (1)");

    assertThat(check("--placeholder", "name=item")).as("%s", output).isZero();
  }

  @Test
  void saysWhyAFolderCannotBeRead() throws IOException {
    assertUnreadable("no migrations in");
    write("V1__a.sql", "\nSELECT ${n}");
    assertUnreadable("V1__a.sql:2: ${n} has no value; add --placeholder n=VALUE");
    Files.writeString(folder.resolve("V1__a.sql"), "SELECT 'Müller'", StandardCharsets.ISO_8859_1);
    assertUnreadable("V1__a.sql:1: this line is not in UTF-8");
    write("h2/V1.0__a.sql", "");
    assertUnreadable("have the same version");
  }

  @Test
  void ordersFilesAsFlywayDoes() throws IOException {
    write("U2__undo.sql", "");
    write(".old/V2__b.sql", "");
    assertOrder(
        "beforeMigrate.sql",
        "z/V1__a.sql",
        "V1_1.sql",
        "V2__b.sql",
        "V10__c.sql",
        "R__a.sql",
        "R__a_b.sql",
        "afterMigrate__x.sql");
  }

  @Test
  void ordersOtherFilesByTheirNumbers() throws IOException {
    write("2_b.down.sql", "");
    assertOrder("001_a.sql", "2_b.up.sql", "3_c/migration.sql", "10_d.sql");
  }

  private void assertOrder(String... names) throws IOException {
    for (String name : names) {
      write(name, "");
    }
    write("notes.sql", "");
    MigrationFiles files = MigrationFiles.in(List.of(folder));
    assertThat(files.ordered()).isEqualTo(Stream.of(names).map(folder::resolve).toList());
    assertThat(files.skipped()).containsExactly(folder.resolve("notes.sql"));
  }

  private void assertUnreadable(String cause) {
    assertThat(check()).isEqualTo(2);
    assertThat(output.toString()).contains(cause);
  }

  private void write(String name, String text) throws IOException {
    Files.createDirectories(folder.resolve(name).getParent());
    Files.writeString(folder.resolve(name), text);
  }

  private int check(String... options) {
    return new CommandLine(new CheckCommand())
        .setCaseInsensitiveEnumValuesAllowed(true)
        .setOut(new PrintWriter(output))
        .setErr(new PrintWriter(output))
        .execute(
            Stream.concat(Stream.of(folder.toString()), Stream.of(options)).toArray(String[]::new));
  }
}
