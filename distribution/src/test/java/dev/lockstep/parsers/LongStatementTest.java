package dev.lockstep.parsers;

import static dev.lockstep.parsers.Growth.CLASSES;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The SQL parser's steps grow in proportion to the text, also where it has to look ahead. */
final class LongStatementTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          SELECT 1                | + a::int
          SELECT                  | (
          SELECT                  | interval (
          SELECT                  | date (1,
          SELECT 1                | , sum(:a) OVER (ORDER BY b) c
          SELECT * FROM           | (
          SELECT * FROM t         | LEFT JOIN u ON a
          (SELECT 1)              | UNION (SELECT 1)
          INSERT INTO t VALUES () | , (?, 'x')
          CREATE TABLE t (a       | NOT NULL, b INT DEFAULT 1
          CREATE SEQUENCE s       | NO CYCLE
          GRANT a                 | , b
          """)
  void tenTimesTheTextTakesAboutTenTimesTheSteps(String start, String piece) throws Exception {
    Object dialect = CLASSES.call("sql.syntax.Dialect", "valueOf", "EXTENDED");
    Growth.check(
        new RepeatedText(start, " " + piece, ""),
        sql ->
            CLASSES.callOn(CLASSES.make("sql.syntax.SqlParser", sql, dialect), "parseStatement"));
  }
}
