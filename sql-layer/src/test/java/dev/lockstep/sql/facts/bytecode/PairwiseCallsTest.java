package dev.lockstep.sql.facts.bytecode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.runtime.connection.Connections;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which writes may spend a long time in a single operation of SQLite's virtual machine. */
final class PairwiseCallsTest {
  private static final String LONG = "x".repeat(20_000);

  private Connection connection;

  @BeforeEach
  void open() throws SQLException {
    connection = Connections.memory();
    execute("CREATE TABLE doc(id INTEGER PRIMARY KEY, name TEXT, body TEXT)");
    execute("CREATE TABLE word(word TEXT, other TEXT)");
  }

  @AfterEach
  void close() throws SQLException {
    connection.close();
  }

  private void execute(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private boolean mayTakeLong(String sql, Object... parameters) throws SQLException {
    PairwiseCalls calls = Program.explain(connection, sql).pairwiseCalls();
    return calls != null && calls.mayTakeLong(parameters);
  }

  @Test
  void whatIsSearchedInTheRowsOfOneTableForThoseOfAnotherMayTakeLong() throws SQLException {
    for (String call :
        new String[] {
          "instr(body, word)",
          "replace(body, word, '')",
          "trim(body, word)",
          "ltrim(body, lower(word))",
          "rtrim(body, 'a' || word)",
          "body LIKE word",
          "body LIKE '%' || word || '%' ESCAPE '!'",
          "body GLOB word",
          "json_patch(body, word)",
          "jsonb_patch(body, word)",
          "unhex(body, word)",
          "charindex(body, word)",
          "charindex(body, word, 2)",
          "strfilter(body, word)",
          "instr(coalesce(body, ''), CASE WHEN id = 3 THEN word ELSE 'b' END)",
          "instr(hex(zeroblob(id)), word)"
        }) {
      assertThat(mayTakeLong("UPDATE doc SET name = (SELECT max(" + call + ") FROM word)"))
          .as(call)
          .isTrue();
    }
    assertThat(mayTakeLong("DELETE FROM doc WHERE instr(body, name)")).isTrue();
  }

  @Test
  void shortPatternsTakeNoLongerThanOtherWorkOnTheSameValues() throws SQLException {
    assertThat(mayTakeLong("UPDATE doc SET body = replace(body, 'a', 'b')")).isFalse();
    assertThat(mayTakeLong("UPDATE doc SET body = replace(body, ?, ?)", "a", LONG)).isFalse();
    assertThat(mayTakeLong("DELETE FROM doc WHERE name LIKE '%' || lower(?) || '%'", "a"))
        .isFalse();
    assertThat(mayTakeLong("DELETE FROM doc WHERE ? GLOB name", "a")).isFalse();
    assertThat(mayTakeLong("UPDATE doc SET body = trim(body), name = ?", LONG)).isFalse();
    assertThat(mayTakeLong("UPDATE doc SET name = coalesce(?, rtrim(name, '/'))", LONG)).isFalse();
    assertThat(mayTakeLong("INSERT INTO doc VALUES (?, replace(?, ' ', '-'), ?)", 1L, "a b", LONG))
        .isFalse();
  }

  @Test
  void lengthOfParametersCounts() throws SQLException {
    assertThat(mayTakeLong("UPDATE doc SET body = replace(body, ?, '')", LONG)).isTrue();
    assertThat(mayTakeLong("UPDATE doc SET name = instr(?, ?)", LONG, LONG)).isTrue();
    assertThat(mayTakeLong("UPDATE doc SET name = instr(?, ?)", LONG, "a")).isFalse();
    assertThat(mayTakeLong("UPDATE doc SET name = instr(body, '" + LONG + "')")).isTrue();
    assertThat(mayTakeLong("UPDATE doc SET name = instr(?, ?)", LONG, new byte[20_000])).isTrue();
  }

  @Test
  void triggersChecksAndGeneratedColumnsCount() throws SQLException {
    execute("CREATE TABLE mail(address TEXT, host TEXT, CHECK (instr(address, '@') > 0))");
    execute(
        "CREATE TRIGGER t AFTER UPDATE ON mail WHEN NEW.address NOT LIKE '%_@_%' BEGIN"
            + " DELETE FROM word WHERE word LIKE 'a%'; END");
    assertThat(mayTakeLong("INSERT INTO mail VALUES (?, ?)", "a", "b")).isFalse();
    assertThat(mayTakeLong("UPDATE mail SET host = ?", "b")).isFalse();

    execute(
        "CREATE TRIGGER u AFTER UPDATE ON mail WHEN instr(NEW.address, OLD.host) BEGIN"
            + " DELETE FROM word; END");
    assertThat(mayTakeLong("UPDATE mail SET host = ?", "b")).isTrue();

    execute("CREATE TABLE path(a TEXT, b TEXT, c TEXT AS (replace(a, b, '')) STORED)");
    assertThat(mayTakeLong("INSERT INTO path VALUES (?, ?)", "a", "b")).isFalse();
    assertThat(mayTakeLong("INSERT INTO path VALUES (?, ?)", LONG, LONG)).isTrue();
    assertThat(mayTakeLong("UPDATE path SET a = ?", "a")).isFalse();
    assertThat(mayTakeLong("UPDATE path SET a = a || ?", "a")).isTrue();
  }
}
