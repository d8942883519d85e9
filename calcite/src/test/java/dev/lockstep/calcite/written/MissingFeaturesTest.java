package dev.lockstep.calcite.written;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A statement that fails for a feature of PostgreSQL names it, and gives a remedy. */
final class MissingFeaturesTest {
  private static Database db;

  @BeforeAll
  static void open(@TempDir Path directory) throws Exception {
    db = Database.inStandardMode(directory.resolve("db"));
    db.run("CREATE TABLE t (body TEXT, doc JSONB, tx BIGINT DEFAULT txid_current())");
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
          SELECT xpath('/a', body) FROM t                | XML is not supported; read
          SELECT xmlelement(name note, body) FROM t      | XML is not supported; read
          SELECT txid_current()                          | ids of transactions are not supported; use
          INSERT INTO t (body) VALUES ('a')              | ids of transactions are not supported; use
          SELECT (ROW(1, 2)).f1                          | composite values are not supported; use
          SELECT * FROM t, jsonb_path_query(doc, '$.a')  | jsonpath is not supported; use
          SELECT 'a'::tsquery                            | text search is not supported; use
          PREPARE p AS SELECT 1                          | use a PreparedStatement
          PREPARE TRANSACTION 'a'                        | two-phase commit is not supported; use
          DECLARE c CURSOR FOR SELECT 1                  | cursors exist only in routines; send
          SELECT * FROM t TABLESAMPLE SYSTEM (10)        | TABLESAMPLE is not supported; filter
          CREATE VIEW v AS SELECT 1 WITH CHECK OPTION    | WITH CHECK OPTION is not supported; use
          UPDATE t SET doc['a'] = '1'                    | jsonb_set()
          UPDATE t SET doc ['a'] = '1'                   | jsonb_set()
          SELECT concat('a', VARIADIC ARRAY['b'])        | VARIADIC is not supported
          SELECT 'english'::regconfig                    | text search is not supported
          CREATE FUNCTION f() RETURNS tsquery RETURN 'a' | text search is not supported
          """)
  void errorNamesTheFeature(String sql, String advice) {
    assertThatThrownBy(() -> db.run(sql)).hasMessageContaining(advice);
  }
}
