package dev.lockstep.calcite.written;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.sql.file.FileIntegrity;
import dev.lockstep.sql.file.PlainFile;
import dev.lockstep.sql.file.PlainFileMode;
import dev.lockstep.sql.pipeline.statement.Analysis;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the comparison with PostgreSQL cannot show: texts, files, and the schemas of 0.2.0. */
final class DefinitionStepsTest {
  @TempDir Path directory;
  private Database db;

  @BeforeEach
  void open() throws Exception {
    db = Database.inStandardMode(directory.resolve("db"));
  }

  @AfterEach
  void close() throws SQLException {
    db.close();
  }

  @Test
  void renameWritesTheGeneratedNamesIntoTheText() throws Exception {
    db.run(
        "CREATE TABLE t (id SERIAL PRIMARY KEY, a DEC(5,2) CHECK (a * 2 > 0)); ALTER TABLE t RENAME"
            + " TO u");

    assertThat(db.text("u"))
        .isEqualTo(
            "CREATE TABLE u (id SERIAL CONSTRAINT t_pkey PRIMARY KEY, a DEC(5,2) CONSTRAINT"
                + " t_a_check CHECK (a * 2 > 0))");
  }

  @Test
  void importLeavesNoTraceOfItsProvisionalNames() throws Exception {
    db.run(
        "CREATE TABLE lockstep_import_1_t (a INT UNIQUE); ALTER TABLE lockstep_import_1_t RENAME TO"
            + " t");

    assertThat(db.text("t")).isEqualTo("CREATE TABLE t (a INT UNIQUE)");
  }

  @Test
  void namesOfEarlierVersionsStillWork() throws Exception {
    db.run(
        """
        CREATE TABLE p (id INT PRIMARY KEY);
        CREATE TABLE t (a INT UNIQUE REFERENCES p REFERENCES p);
        ALTER TABLE t RENAME TO u;
        CREATE INDEX ON u (abs(a));
        DROP INDEX u_expr_idx;
        ALTER TABLE u DROP CONSTRAINT u_a_key, DROP CONSTRAINT FK_u_1;
        ALTER TABLE u DROP CONSTRAINT IF EXISTS "FK_u_0"
        """);

    assertThat(db.texts()).hasSize(2).noneMatch(text -> text.contains("CONSTRAINT"));
  }

  @Test
  void olderColumnNamedAsAnArrayKeepsItsValuesUntilItIsConverted() throws Exception {
    String stored = "CREATE TABLE t (things _text, sizes _int4, flags LOCKSTEP_BLOB_OTHER__bool)";
    db.apply(new Analysis(List.of(AnalyzedStatement.ofDefinition(stored))));
    db.run("INSERT INTO t VALUES ('{map}torch', '{ 1 }', '{true}'); CREATE TABLE u (fresh _text)");
    String older =
        """
        SELECT t.name, c.name FROM sqlite_schema t, pragma_table_info(t.name) c
        WHERE t.type = 'table' AND replace(c.type, 'LOCKSTEP_BLOB_OTHER_', '') GLOB '_*'
        """;

    db.run("ALTER TABLE t ADD id INT UNIQUE DEFAULT abs(1)");
    assertThat(db.query("SELECT things || '!' FROM t")).containsExactly("{map}torch!");
    assertThat(db.query(older)).containsExactly("t things", "t sizes", "t flags");
    assertThatThrownBy(() -> db.run("ALTER TABLE t ALTER things TYPE text[] USING things::text[]"))
        .hasMessageContaining("{map}torch");

    db.run(
        """
        UPDATE t SET things = '{map,torch}';
        ALTER TABLE t ALTER things TYPE text[] USING things::text[];
        ALTER TABLE t ALTER sizes TYPE _int4;
        ALTER TABLE t ALTER flags TYPE bool[] USING flags::bool[]
        """);
    assertThat(db.query("SELECT things[2], sizes, flags FROM t")).containsExactly("torch {1} {t}");
    assertThat(db.query(older)).isEmpty();
  }

  @Test
  void objectsWithoutATextDoNotPreventUnrelatedChanges() throws Exception {
    db.runWithoutTexts(
        """
        CREATE TABLE t (id INT, mail VARCHAR(5) CHECK (mail <> ''));
        CREATE TABLE u (mail TEXT);
        CREATE INDEX i ON t (lower(mail));
        CREATE VIEW v AS SELECT id, u.mail FROM t, u;
        CREATE VIEW w AS SELECT id FROM v
        """);

    db.run("ALTER TABLE t ALTER mail TYPE TEXT, DROP CONSTRAINT t_mail_check, RENAME id TO n");
    db.run("INSERT INTO t VALUES (1, ''), (2, 'longer'); INSERT INTO u VALUES ('')");

    assertThat(db.query("SELECT id FROM w ORDER BY 1")).containsExactly("1", "2");
  }

  @Test
  void cascadeDropsDependentsAndKeepsRows() throws Exception {
    db.run(
        """
        CREATE TABLE p (id INT PRIMARY KEY, UNIQUE (a), a INT);
        CREATE TABLE c (LIKE p, p INT REFERENCES p ON DELETE CASCADE);
        CREATE VIEW v AS SELECT a FROM p;
        INSERT INTO p VALUES (1, 1);
        INSERT INTO c VALUES (1, 2, 1);
        DROP TABLE p CASCADE
        """);

    assertThat(db.texts()).containsExactly("CREATE TABLE c (id INT NOT NULL, a INT, p INT )");
    assertThat(db.query("SELECT * FROM c")).containsExactly("1 2 1");
  }

  @Test
  void foreignKeyWithoutAUniqueParentGetsAWarning() throws Exception {
    db.run("CREATE TABLE p (name TEXT)");

    assertThat(
            db.analyze("CREATE TABLE c (p TEXT REFERENCES p (name))")
                .statements()
                .get(0)
                .mode()
                .warnings())
        .singleElement()
        .asString()
        .contains("no unique key");
  }

  @Test
  void foreignKeyToAMissingTableGetsAWarning() throws Exception {
    db.run("CREATE TABLE t (id INT PRIMARY KEY)");

    for (String sql :
        List.of("CREATE TABLE c (p INT REFERENCES p)", "ALTER TABLE t ADD p INT REFERENCES p")) {
      assertThat(warningsOf(sql))
          .singleElement()
          .asString()
          .contains("table p, which does not exist");
    }
    assertThat(warningsOf("CREATE TABLE c (id INT PRIMARY KEY, up INT REFERENCES C)")).isEmpty();
  }

  @Test
  void errorInAnExpressionOfATablePointsAtItsPlace() throws Exception {
    db.run("CREATE TABLE t (a INT)");

    for (String sql :
        List.of(
            "CREATE TABLE u (a INT DEFAULT 1::int, CHECK (a > nope))",
            "ALTER TABLE IF EXISTS t ADD CHECK (a::text > nope)",
            "ALTER TABLE t ADD b INT DEFAULT 1::int CHECK (b > nope)",
            "CREATE TABLE u AS SELECT a::text, nope FROM t")) {
      assertThatThrownBy(() -> db.analyze(sql))
          .hasMessageContaining("offset " + sql.indexOf("nope"));
    }
  }

  @Test
  void functionWithoutParenthesesIsNoTextInADefault() throws Exception {
    db.run("CREATE TABLE t (a TIME DEFAULT localtime, b TEXT)");
    db.run("ALTER TABLE t ALTER b SET DEFAULT current_schema; INSERT INTO t DEFAULT VALUES");

    assertThat(db.query("SELECT a IS NOT NULL, b FROM t")).containsExactly("1 public");
    assertThatThrownBy(() -> db.run("ALTER TABLE t ADD c TEXT DEFAULT current_catalog"))
        .hasMessageContaining("current_catalog is not supported");
  }

  private List<String> warningsOf(String sql) throws Exception {
    return db.analyze(sql).statements().get(0).mode().warnings();
  }

  @Test
  void rowsThatViolateANotValidCheckSurviveAPlainFile() throws Exception {
    Path file = directory.resolve("exported");
    try (Database exported = Database.inStandardMode(file)) {
      exported.run(
          "CREATE TABLE t (a DEC(5,2)); INSERT INTO t VALUES (9); ALTER TABLE t ADD CHECK (a * 2 <"
              + " 5) NOT VALID");
    }
    PlainFile.make(file);
    assertThat(FileIntegrity.problems(file, FileIntegrity.Origin.UNKNOWN, 1)).isEmpty();
    PlainFileMode.restore(file);

    try (Database restored = new Database(file)) {
      assertThatThrownBy(() -> restored.run("ALTER TABLE t VALIDATE CONSTRAINT t_a_check"))
          .hasMessageContaining("CHECK constraint failed: t_a_check");
    }
  }
}
