package dev.lockstep.sql.syntax;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.sql.ddl.plan.UnsupportedDefinitions;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** PostgreSQL's definitions, as a node and as an import read them. */
final class PostgresDefinitionsTest {
  @Test
  void clausesThatAreOnlyParsedAreRefusedWithARemedy() throws Exception {
    Grammar grammar = new Grammar(Dialect.EXTENDED, new Random(1));
    for (int i = 0; i < 2_000; i++) {
      String sql = grammar.text("<unsupported>");
      StatementTree tree = new SqlParser(sql, Dialect.EXTENDED).parseStatement();
      assertThatThrownBy(() -> UnsupportedDefinitions.check(tree, false), "%s", sql)
          .hasMessageContainingAll(" is not supported; ", "0AL01");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CREATE TABLE unlogged (a TEXT[], b INT ARRAY, c INT[3][3], like TEXT, exclude INT)",
        "CREATE TABLE t (a INT UNIQUE DEFERRABLE, include TEXT, b [my type])",
        "CREATE INDEX concurrently ON only (a DESC)"
      })
  void whatSqliteAcceptsKeepsItsMeaning(String sql) throws Exception {
    StatementTree tree = new SqlParser(sql, Dialect.EXTENDED).parseStatement();
    UnsupportedDefinitions.check(tree, false);
    assertThat(tree).isEqualTo(new SqlParser(sql, Dialect.SQLITE).parseStatement());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a int <DEFAULT 1 ^ 2> NOT NULL, b int",
        "a text <COMPRESSION lz4> NOT NULL, index s.t(Point,4)[][3]",
        "a bool <DEFAULT ARRAY[1, 2] && CASE WHEN b THEN NULL END IS NOT NULL>, b int",
        "a int, CONSTRAINT k <CHECK (a ^ 2)>, <EXCLUDE USING gist (a WITH =)>, UNIQUE ( a )"
      })
  void syntaxErrorInADumpCostsOnlyItsClause(String marked) throws Exception {
    String sql = "CREATE TABLE t ( " + marked + " )";
    StatementTree tree = new SqlParser(sql.replaceAll("[<>]", ""), Dialect.DUMP).parseStatement();
    assertThat(new TreePrinter(false).print(tree).replace("`", "")).isEqualTo(sql);
  }

  @Test
  void typeIsSplitIntoItsParts() throws Exception {
    assertThat(new SqlParser("s.\"time\"(3) with time zone[][]", Dialect.DUMP).parseType())
        .extracting(TypeName::schema, TypeName::name, TypeName::modifiers, TypeName::dimensions)
        .containsExactly("s", "time with time zone", List.of("3"), 2);
  }
}
