package dev.lockstep.sql.syntax;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.sql.runtime.error.StatementException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SqlParserTest {
  private static final long NODE_STACK_BYTES = 16 << 20;

  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      quoteCharacter = '~',
      textBlock =
          """
          SELECT ALL a x FROM t u ORDER BY a ASC => SELECT a AS x FROM t AS u ORDER BY a
          SELECT :a, ?, :a, ?7, ?                => SELECT ?1, ?2, ?1, ?7, ?8
          SELECT 1 LIMIT ?, ?                    => SELECT 1 LIMIT ?2 OFFSET ?1
          TABLE t OFFSET 2 ROWS FETCH NEXT ROW ONLY => SELECT * FROM t LIMIT 1 OFFSET 2
          SELECT a FROM t FOR UPDATE LIMIT 1     => SELECT a FROM t LIMIT 1 FOR UPDATE
          (SELECT 1) MINUS SELECT 2              => SELECT * FROM (SELECT 1) EXCEPT SELECT 2
          SELECT a IN t, N'x'                    => SELECT a IN (SELECT * FROM t), 'x'
          SELECT 1 wait, 2 qualify, f() over     => SELECT 1 AS wait, 2 AS qualify, f() AS over
          SELECT interval day FROM t fetch       => SELECT interval AS day FROM t AS fetch
          REPLACE INTO t VALUES 1                => INSERT OR REPLACE INTO t VALUES (1)
          DROP TABLE t IF EXISTS                 => DROP TABLE IF EXISTS t
          ALTER TABLE ONLY t DROP FOREIGN KEY k  => ALTER TABLE t DROP CONSTRAINT k
          CREATE SEQUENCE s START WITH +1, NOCYCLE => CREATE SEQUENCE s START 1 NO CYCLE
          CREATE TABLE t (a, UNIQUE (a) CHECK (a)) => CREATE TABLE t (a, UNIQUE (a), CHECK (a))
          CREATE TABLE t (a INT GENERATED ALWAYS UNIQUE) => CREATE TABLE t (a INT UNIQUE)
          CREATE ROLE Ann WITH ENCRYPTED PASSWORD 'x' => CREATE USER ann PASSWORD 'x'
          END TRANSACTION t                      => COMMIT
          """)
  void spellingsOfOneMeaningHaveOneTree(String one, String other) throws Exception {
    assertThat(print(one, Dialect.EXTENDED)).isEqualTo(print(other, Dialect.EXTENDED));
  }

  @Test
  void dialectDecidesBetweenTwoReadings() throws Exception {
    String sql = "SELECT date 'x', -:a::int";

    assertThat(print(sql, Dialect.SQLITE)).isEqualTo("SELECT date AS `x`, (- ?1)");
    assertThat(print(sql, Dialect.EXTENDED)).isEqualTo("SELECT date 'x', (- (?1 :: int))");
  }

  @Test
  void readsOdditiesThatSqliteAcceptsInAFile() throws Exception {
    assertThat(
            print(
                "CREATE TABLE 't' (a\ufeffb \u000b INT REFERENCES u (c DESC)), STRICT",
                Dialect.SQLITE))
        .isEqualTo("CREATE TABLE `t` ( `a\ufeffb` INT REFERENCES `u` (`c`) ) STRICT");
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      quoteCharacter = '~',
      textBlock =
          """
          SELECT a::int, FROM t               => near "FROM": syntax error
          SELECT a FROM t FETCH FIRST 1 ROWS  => incomplete input
          CREATE INDEX ON t (a) STORING (b)   => near "STORING": syntax error
          COMMENT ON TABLE t IS 'open         => incomplete input
          ALTER USER ann PASSWORD 'x' secret  => ALTER USER: PASSWORD is expected as word 6
          """)
  void errorNamesTheFirstTokenThatDoesNotFit(String sql, String message) {
    assertThatThrownBy(() -> print(sql, Dialect.EXTENDED)).hasMessage(message + " [42601]");
  }

  @ParameterizedTest
  @CsvSource({
    "SELECT, (, 1, )",
    "SELECT, NOT, 1, ''",
    "SELECT, f(, 1, )",
    "SELECT, CASE WHEN, 1, THEN 1 END",
    "SELECT, f() OVER (ORDER BY, 1, )",
    "SELECT * FROM, (, t, )",
    "SELECT 1 GROUP BY, GROUPING SETS (, a, )",
    "'', (, SELECT 1, )",
    "'', WITH c AS (, SELECT 1, ) SELECT 1",
    "'', EXPLAIN LOCKSTEP, SELECT 1, ''"
  })
  void nestingIsLimitedBeforeANodesStackEnds(String head, String open, String core, String close)
      throws Exception {
    Function<Integer, String> nested =
        depth -> head + (" " + open).repeat(depth) + " " + core + (" " + close).repeat(depth);

    assertThat(parseOnNodeStack(nested.apply(TokenCursor.DEPTH_MAX - 1))).isNotNull();
    assertThatThrownBy(() -> parseOnNodeStack(nested.apply(TokenCursor.DEPTH_MAX + 1)))
        .hasRootCauseMessage("the statement is nested too deeply [54001]");
  }

  /** Otherwise a statement could pass the guards of SQLite's compiler unread. */
  @Test
  void sqliteRefusesWhatIsTooDeepForTheParser() throws Exception {
    String sql =
        "SELECT " + "(".repeat(TokenCursor.DEPTH_MAX) + 1 + ")".repeat(TokenCursor.DEPTH_MAX);
    try (Connection sqlite = DriverManager.getConnection("jdbc:sqlite::memory:")) {
      assertThatThrownBy(() -> sqlite.prepareStatement(sql).close())
          .hasMessageContaining("Recursion limit");
    }
  }

  @Test
  void longListIsReadAndAHugeOneRefused() throws Exception {
    StatementTree tree = parseOnNodeStack("VALUES (1)" + ",(1)".repeat(50_000));

    assertThat(((StatementTree.Read) tree).query().selects()).hasSize(50_001);
    assertThatThrownBy(() ->
            print("SELECT 1" + ",1".repeat(TokenCursor.EXTENDED_TOKENS_MAX), Dialect.EXTENDED))
        .hasMessageEndingWith("[54000]");
  }

  private static StatementTree parseOnNodeStack(String sql) throws Exception {
    FutureTask<StatementTree> parsing =
        new FutureTask<>(new SqlParser(sql, Dialect.EXTENDED)::parseStatement);
    new Thread(null, parsing, "parser", NODE_STACK_BYTES).start();
    return parsing.get();
  }

  private static String print(String sql, Dialect dialect) throws StatementException {
    return new TreePrinter(true).print(new SqlParser(sql, dialect).parseStatement());
  }
}
