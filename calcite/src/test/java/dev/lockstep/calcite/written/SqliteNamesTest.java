package dev.lockstep.calcite.written;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.runtime.stored.SqlMode;
import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The names that keep SQLite's meaning in the standard mode, since released programs use them. */
final class SqliteNamesTest {
  private static final String VIEW =
      "VIEW fits AS SELECT id FROM budget"
          + " WHERE EXISTS (SELECT price AS amount FROM article WHERE price < amount)";

  @TempDir Path directory;
  private Database db;

  @BeforeEach
  void open() throws Exception {
    db = new Database(directory.resolve("db"));
    db.run(
        """
        CREATE TABLE budget (id INT, amount INT, user TEXT);
        CREATE TABLE article (price INT);
        INSERT INTO budget VALUES (1, 50, 'ann'), (2, 5, 'bob');
        INSERT INTO article VALUES (20)
        """);
    // SQLite's mode stores a view as it is written.
    db.run("CREATE " + VIEW);
    db.run(SqlMode.SWITCH);
  }

  @AfterEach
  void close() throws SQLException {
    db.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          40  | SELECT price * 2 AS twice FROM article WHERE twice > 30
          1   | SELECT id FROM budget WHERE EXISTS (SELECT price AS p FROM article WHERE p < amount)
          21  | SELECT price + 1 AS article FROM article WHERE article IS NOT NULL AND article > 20
          1   | SELECT count(*) AS n FROM article HAVING n > 0
          20  | SELECT price AS user FROM article WHERE user = 20
          bob | SELECT user FROM budget WHERE user > 'b'
          2   | SELECT id FROM budget WHERE oid = 2
          1   | SELECT id FROM (SELECT rowid, id FROM budget) b WHERE EXISTS (SELECT 1 FROM article WHERE rowid = b.rowid)
          1   | SELECT id FROM article a JOIN article b ON amount > a.price, budget
          """)
  void statementKeepsItsOnlyRow(String row, String query) throws Exception {
    assertThat(db.query(query)).containsExactly(row);
  }

  @Test
  void columnOfTheCallerDoesNotHideAnAliasInAFunction() throws Exception {
    db.run(
        "CREATE FUNCTION dear() RETURNS INT LANGUAGE sql"
            + " AS 'SELECT price AS amount FROM article WHERE amount > 10'");

    assertThat(db.query("SELECT dear() FROM budget")).containsExactly("20", "20");
  }

  @Test
  void storedViewKeepsItsMeaningUntilItIsReplaced() throws Exception {
    assertThat(db.query("SELECT * FROM fits")).isEmpty();

    db.run("CREATE OR REPLACE " + VIEW);

    assertThat(db.query("SELECT * FROM fits")).containsExactly("1");
  }
}
