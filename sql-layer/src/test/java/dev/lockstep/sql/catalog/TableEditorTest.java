package dev.lockstep.sql.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Dialect;
import org.junit.jupiter.api.Test;

/** Edits of CREATE TABLE, in the dialect that users write. */
final class TableEditorTest {
  private static TableEditor edit(String elements) throws StatementException {
    return new TableEditor(TableModel.parse(table(elements), Dialect.EXTENDED));
  }

  private static String table(String elements) {
    return "CREATE TABLE t (" + elements + ")";
  }

  @Test
  void columnsComeBeforeConstraints() throws Exception {
    TableEditor editor = edit("a SERIAL, UNIQUE (a) -- last\n");
    assertThat(editor.withColumn("b INT"))
        .isEqualTo(table("a SERIAL, b INT, UNIQUE (a) -- last\n"));
    assertThat(editor.withConstraint("CHECK (a > 0)"))
        .isEqualTo(table("a SERIAL, UNIQUE (a) -- last\n, CHECK (a > 0)"));
  }

  @Test
  void columnGoesWithItsCommaAndComment() throws Exception {
    TableEditor editor = edit("a INT, b /* COMMENT x */");
    assertThat(editor.withoutColumn("A")).isEqualTo(table("b /* COMMENT x */"));
    assertThat(editor.withoutColumn("b")).isEqualTo(table("a INT"));
  }

  @Test
  void newDefaultReplacesAllOldOnes() throws Exception {
    TableEditor editor = edit("a TEXT DEFAULT 'x'::text UNIQUE DEFAULT lower('Y')NOT NULL");
    assertThat(editor.withDefault("a", "1")).isEqualTo(table("a TEXT UNIQUE DEFAULT 1 NOT NULL"));
    assertThat(editor.withDefault("a", null)).isEqualTo(table("a TEXT UNIQUE NOT NULL"));
  }

  @Test
  void commentStaysNextToTheName() throws Exception {
    TableEditor editor = edit("a /* COMMENT x */");
    assertThat(editor.withType("a", "INT")).isEqualTo(table("a /* COMMENT x */ INT"));
    assertThat(editor.withClause("a", "NOT NULL")).isEqualTo(table("a /* COMMENT x */ NOT NULL"));
    assertThat(editor.withComment("a", "y*/")).isEqualTo(table("a /* COMMENT y* / */"));
    assertThat(edit("a /* COMMENT x */INT").withComment("a", null)).isEqualTo(table("a INT"));
  }

  @Test
  void renameReachesQualifiersButNotColumnsOrParents() throws Exception {
    assertThat(edit("t INT REFERENCES t CHECK (main.T.t > t)").renamed("u"))
        .isEqualTo("CREATE TABLE `u` (t INT REFERENCES t CHECK (main.`u`.t > t))");
  }
}
