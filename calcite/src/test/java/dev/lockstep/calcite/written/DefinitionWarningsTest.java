package dev.lockstep.calcite.written;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A definition that is accepted, but cannot be used as it is written, names the cause. */
final class DefinitionWarningsTest {
  private static Database db;

  @BeforeAll
  static void open(@TempDir Path directory) throws Exception {
    db = Database.inStandardMode(directory.resolve("db"));
    db.run(
        """
        CREATE TABLE t (id INT PRIMARY KEY, n BIGINT);
        CREATE TABLE u (id INT PRIMARY KEY, n BIGINT);
        CREATE TABLE orphan (x INT REFERENCES gone);
        CREATE SEQUENCE s;
        CREATE DOMAIN stamp AS BIGINT DEFAULT txid_current();
        CREATE FUNCTION broken() RETURNS trigger LANGUAGE plpgsql AS $$
          BEGIN IF txid_current() > 0 THEN RAISE 'no'; END IF; RETURN coalesce(NEW, OLD); END $$;
        CREATE FUNCTION summed() RETURNS trigger LANGUAGE plpgsql AS $$
          BEGIN NEW.n := (SELECT sum(n) FROM t); RETURN NEW; END $$;
        CREATE TRIGGER summed BEFORE INSERT ON u FOR EACH ROW EXECUTE FUNCTION summed()
        """);
  }

  @AfterAll
  static void close() throws SQLException {
    db.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          CREATE TABLE a (x BIGINT DEFAULT txid_current()) | unknown function: txid_current
          CREATE TABLE a (x stamp) | unknown function: txid_current
          CREATE TABLE a (x INT); ALTER TABLE a ALTER x SET DEFAULT foo() | unknown function: foo
          ALTER TABLE t ALTER n SET DEFAULT foo() | defaults of t will fail: unknown function: foo
          CREATE TABLE a (x INT DEFAULT nextval('missing')) | no such sequence: missing
          CREATE TABLE a (x TEXT DEFAULT sqlite_version()) | differs between nodes
          CREATE DOMAIN d AS INT DEFAULT foo() | default of d will fail: no such function: foo
          ALTER DOMAIN stamp SET DEFAULT foo() | no such function: foo
          CREATE VIEW v (a, b) AS SELECT 1 | a query of v will fail: expected 2 columns
          CREATE VIEW v AS SELECT 'a' COLLATE missing AS a ORDER BY 1 | no such collation
          CREATE TRIGGER g AFTER INSERT ON t BEGIN SELECT old.n; END | no such column: old.n
          CREATE TRIGGER g BEFORE INSERT ON t FOR EACH ROW EXECUTE FUNCTION broken() \
            | an INSERT into t will fail: no such function: txid_current
          CREATE TRIGGER g BEFORE UPDATE OF n ON t FOR EACH ROW EXECUTE FUNCTION broken() \
            | an UPDATE of t will fail: no such function: txid_current
          CREATE TRIGGER g BEFORE DELETE ON t FOR EACH ROW EXECUTE FUNCTION broken() \
            | a DELETE from t will fail: no such function: txid_current
          CREATE TRIGGER g AFTER DELETE ON t FOR EACH ROW EXECUTE FUNCTION broken() \
            | function broken will fail if it reaches line 2: no such function: txid_current
          CREATE OR REPLACE FUNCTION summed() RETURNS trigger LANGUAGE plpgsql \
            AS $$ BEGIN NEW.n := foo(); RETURN NEW; END $$ | an INSERT into u will fail
          CREATE FUNCTION f() RETURNS BIGINT LANGUAGE sql AS $$ SELECT txid_current() $$ \
            | function f will fail if it reaches line 1: no such function: txid_current
          CREATE PROCEDURE p() LANGUAGE sql AS $$ DELETE FROM missing $$ | no such table: missing
          CREATE PROCEDURE p() LANGUAGE sql AS $$ INSERT INTO orphan VALUES (1) $$ \
            | procedure p will fail if it reaches line 1: no such table
          CREATE FUNCTION f(a INT DEFAULT foo()) RETURNS INT LANGUAGE sql AS $$ SELECT a $$ \
            | no such function: foo
          """)
  void warningNamesTheCause(String definition, String cause) throws Exception {
    assertThat(warningsOf(definition)).singleElement().asString().contains(cause);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CREATE TABLE a (at TIMESTAMPTZ DEFAULT now(), id UUID DEFAULT gen_random_uuid())",
        "CREATE TABLE a (x BIGINT DEFAULT nextval('s') REFERENCES t CHECK (x > 0))",
        "CREATE TABLE a (id SERIAL PRIMARY KEY, no SERIAL)",
        "CREATE TABLE a (no SERIAL, x INT, PRIMARY KEY (x))",
        "CREATE TABLE IF NOT EXISTS t (no SERIAL, x INT DEFAULT foo())",
        "CREATE DOMAIN d AS BIGINT DEFAULT nextval('s') + 1",
        "CREATE VIEW v (a) AS SELECT * FROM t",
        "CREATE TRIGGER g BEFORE INSERT OR UPDATE ON t FOR EACH ROW EXECUTE FUNCTION summed()",
        "CREATE FUNCTION f(a INT DEFAULT 1) RETURNS INT LANGUAGE sql AS $$ SELECT f(a) $$"
      })
  void usableDefinitionHasNoWarning(String definition) throws Exception {
    assertThat(warningsOf(definition)).isEmpty();
  }

  private static List<String> warningsOf(String sql) throws Exception {
    return db.analyze(sql).statements().stream()
        .flatMap(statement -> statement.mode().warnings().stream())
        .toList();
  }
}
