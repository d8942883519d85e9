package dev.lockstep.web.hrana;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StatementTextTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          /* c */ begin transaction readonly                        | BEGIN [READ_ONLY]
          ; END                                                     | COMMIT []
          ROLLBACK TRANSACTION TO s                                 | ROLLBACK_TO []
          WITH replace(a) AS (VALUES (1)) SELECT * FROM replace     | SELECT []
          WITH a AS (SELECT 1), b AS (SELECT 2) DELETE FROM t       | UPDATE_OR_DELETE []
          INSERT INTO t SELECT * FROM (VALUES (1))                  | INSERT []
          INSERT INTO changes (a) VALUES ('changes()')              | INSERT [VALUES]
          INSERT INTO t VALUES (1) ON CONFLICT DO UPDATE SET a = 1  | INSERT [VALUES, UPSERT]
          SELECT "Changes" ( ), lockstep_lock('a', 1)               | SELECT [NAMED_LOCK, CHANGES]
          SELECT changes(*), total_changes(ALL)                     | SELECT [CHANGES, TOTAL_CHANGES]
          CREATE VIEW v AS SELECT last_insert_rowid()               | CREATE []
          SELECT * FROM job wait ? seconds                          | SELECT [WAIT]
          SELECT 1 WAIT 0.5 HOUR FOR CHANGE                         | SELECT [WAIT]
          SELECT wait AS seconds FROM job                           | SELECT []
          SELECT wait::int seconds FROM job                         | SELECT []
          PRAGMA main.'foreign_keys' = off                          | PRAGMA [FOREIGN_KEYS]
          """)
  void verbAndTraitsAreReadFromTheTokens(String sql, String expected) {
    StatementText text = StatementText.of(sql);

    assertThat(text.verb() + " " + text.traits()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          BEGIN; DELETE FROM t; COMMIT                                              | true
          PRAGMA foreign_keys=off; BEGIN; COMMIT; ROLLBACK; PRAGMA foreign_keys=on  | true
          BEGIN; DELETE FROM t                                                      | false
          DELETE FROM t; BEGIN; COMMIT                                              | false
          BEGIN; DELETE FROM t; COMMIT; BEGIN; COMMIT                               | false
          BEGIN; ROLLBACK; DELETE FROM t; COMMIT                                    | false
          ROLLBACK                                                                  | false
          """)
  void onlyAWholeTransactionMayBeRepeated(String steps, boolean expected) {
    assertThat(
            HranaBatch.isOneTransaction(
                Stream.of(steps.split(";")).map(StatementText::of).toList(), false))
        .isEqualTo(expected);
  }
}
