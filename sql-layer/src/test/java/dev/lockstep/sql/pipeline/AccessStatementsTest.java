package dev.lockstep.sql.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.sql.pipeline.statement.Actor;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.Need;
import dev.lockstep.sql.pipeline.statement.RequiredRights;
import dev.lockstep.sql.runtime.access.Securable;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.runtime.stored.AccessTable;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AccessStatementsTest {
  @TempDir private Path directory;
  private SqliteWriter writer;
  private StatementAnalyzer analyzer;

  @BeforeEach
  void open() throws SQLException {
    Path file = directory.resolve("data.db");
    writer = SqliteWriter.open(file);
    writer.createInternalTable(AccessTable.CREATE_TABLE);
    writer.execute("CREATE TABLE orders(id INTEGER PRIMARY KEY AUTOINCREMENT, item TEXT UNIQUE)");
    writer.execute("CREATE TABLE child(o REFERENCES orders ON DELETE CASCADE)");
    writer.execute("CREATE TABLE log(x)");
    writer.execute("CREATE TABLE seq(next_val BIGINT, increment_by BIGINT)");
    writer.execute("CREATE TABLE numbered(id INT DEFAULT (nextval('seq')), x)");
    writer.execute("CREATE VIEW items AS SELECT item FROM orders");
    writer.execute("CREATE VIRTUAL TABLE words USING fts5(word)");
    writer.execute("CREATE INDEX by_o ON child(o)");
    writer.execute(
        "CREATE TRIGGER t AFTER DELETE ON orders BEGIN INSERT INTO log VALUES (old.id); END");
    writer.execute(
        "CREATE TRIGGER v INSTEAD OF INSERT ON items BEGIN INSERT INTO orders(item) VALUES (1);"
            + " END");
    analyzer = StatementAnalyzer.open(file);
  }

  @AfterEach
  void close() throws SQLException {
    analyzer.close();
    writer.close();
  }

  private AnalyzedStatement analyze(String sql) throws Exception {
    return analyzer.analyze(sql).statements().get(0);
  }

  private void run(String sql) throws Exception {
    AnalyzedStatement statement = analyze(sql);
    writer.beginStatement(0, 1, 0);
    Connection connection = writer.connection();
    try (var prepared = connection.prepareStatement(statement.sql())) {
      if (statement.access().password() != null) {
        prepared.setString(1, "hashed " + statement.access().password().length());
      }
      prepared.execute();
    }
  }

  private List<String> stored() throws SQLException {
    List<String> rows = new ArrayList<>();
    try (Statement statement = writer.connection().createStatement();
        ResultSet row =
            statement.executeQuery(
                "SELECT grantee, kind, object, rights, verifier FROM sqlite_lockstep_access"
                    + " WHERE kind NOT IN ('secret', 'id')")) {
      while (row.next()) {
        rows.add(
            row.getString(1)
                + "|"
                + row.getString(2)
                + "|"
                + row.getString(3)
                + "|"
                + row.getInt(4)
                + "|"
                + row.getString(5));
      }
    }
    return rows;
  }

  @Test
  void usersAndRightsBecomeRows() throws Exception {
    run("CREATE USER Ann SUPERUSER PASSWORD 'it''s'");
    run("create role \"Two Words\"");
    run("CREATE USER IF NOT EXISTS ann");
    run("GRANT SELECT, INSERT ON TABLE Orders, main.items TO ann, \"Two Words\"");
    run("GRANT UPDATE ON orders TO ann");
    run("GRANT CREATE TO ann");
    run("GRANT \"Two Words\" TO ann");
    run("REVOKE SELECT ON orders FROM ann");
    run("GRANT SELECT ON ALL SEQUENCES IN SCHEMA main TO PUBLIC");
    assertThat(stored())
        .containsExactly(
            "Two Words|nologin||0|",
            "Two Words|table|items|3|null",
            "Two Words|table|orders|3|null",
            "Two Words|user||0|null",
            "ann|database||16|null",
            "ann|role|Two Words|0|null",
            "ann|table|items|3|null",
            "ann|table|orders|6|null",
            "ann|user||32|hashed 4",
            "public|database||0|null");
    run("ALTER USER ann NOSUPERUSER");
    run("ALTER USER ann PASSWORD 'x'");
    run("DROP ROLE \"Two Words\"");
    run("REVOKE ALL PRIVILEGES ON ALL TABLES FROM ann, public");
    assertThat(stored())
        .containsExactly(
            "ann|database||16|null",
            "ann|table|items|0|null",
            "ann|table|orders|0|null",
            "ann|user||0|hashed 1",
            "public|database||0|null");
  }

  @Test
  void rightsOnAllTablesCanBeTakenAwayFromOne() throws Exception {
    run("CREATE USER ann");
    run("GRANT SELECT ON ALL TABLES TO ann");
    run("REVOKE ALL ON orders FROM ann");
    assertThat(stored())
        .contains("ann|database||1|null", "ann|table|log|1|null", "ann|table|orders|0|null")
        .noneMatch(row -> row.contains("sqlite_"));
  }

  @Test
  void nobodyUnknownGetsRights() throws Exception {
    for (String sql :
        new String[] {
          "GRANT SELECT ON orders TO ann", "GRANT ann TO public", "ALTER USER ann PASSWORD 'x'"
        }) {
      assertThatThrownBy(() -> run(sql))
          .as(sql)
          .isInstanceOfSatisfying(
              SQLException.class,
              e -> assertThat(SqlErrors.classify(e).error().sqlState()).isEqualTo("42704"));
    }
    run("CREATE USER ann");
    assertThatThrownBy(() -> run("CREATE USER ann"))
        .isInstanceOfSatisfying(
            SQLException.class,
            e -> assertThat(SqlErrors.classify(e).error().sqlState()).isEqualTo("42710"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CREATE USER",
        "CREATE USER ann PASSWORD",
        "CREATE USER ann PASSWORD 'sesame",
        "CREATE USER ann PASSWORD 'sesame''",
        "CREATE USER ann PASSWORD \"sesame\"",
        "CREATE USER ann PASSWORD 'sesame' sesame",
        "CREATE USER ann PASSWORD x'5e5a'",
        "CREATE USER ann PASSWORD ''",
        "CREATE USER \"ann",
        "CREATE USER public",
        "ALTER USER ann",
        "DROP USER ann, bob",
        "GRANT SELECT ON orders",
        "GRANT SELECT ON nowhere TO ann",
        "GRANT SELECT ON sqlite_lockstep_access TO ann",
        "GRANT SELECT, EXECUTE ON orders TO ann",
        "GRANT SELECT ON orders FROM ann",
        "REVOKE SELECT ON orders TO ann",
      })
  void whatIsWrongIsRefusedWithoutThePassword(String sql) {
    assertThatThrownBy(() -> analyze(sql))
        .isInstanceOf(StatementException.class)
        .satisfies(e -> assertThat(e.getMessage()).doesNotContain("sesame"));
  }

  /**
   * Through sqlite_dbpage, a user who may define tables could read the whole file, including the
   * password verifiers.
   */
  @Test
  void thereIsNoTableOfRawPages() {
    assertThatThrownBy(() -> analyze("SELECT data FROM sqlite_dbpage"))
        .hasMessageContaining("no such table");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "SELECT * FROM orders                               | orders=1",
        "SELECT count(*) FROM child                         | child=1",
        "SELECT max(o) FROM child INDEXED BY by_o           | child=1",
        "SELECT * FROM items                                | items=1,items>orders=1",
        "SELECT (SELECT x FROM log) FROM items              | items=1,items>orders=1,log=1",
        "WITH log AS (SELECT 1) SELECT * FROM log           | ",
        "INSERT INTO orders(item) VALUES ('a')              | orders=2",
        "INSERT INTO child VALUES (1)                       | child=2",
        "INSERT INTO items VALUES ('a')                     | items=2",
        "INSERT INTO log SELECT item FROM orders            | log=2,orders=1",
        "INSERT INTO log SELECT x FROM log                  | log=3",
        "REPLACE INTO orders VALUES (1, 'a')                | orders=10",
        "INSERT INTO orders(item) VALUES (1) RETURNING id   | orders=3",
        "INSERT INTO orders VALUES (1, 1) ON CONFLICT DO NOTHING | orders=2",
        "INSERT INTO orders VALUES (1, 1) ON CONFLICT DO UPDATE SET item = 2 | orders=7",
        "UPDATE orders SET item = 1                         | orders=4",
        "UPDATE orders SET item = id                        | orders=5",
        "UPDATE orders SET item = x FROM log                | log=1,orders=4",
        "DELETE FROM orders                                 | orders=8",
        "DELETE FROM orders WHERE id = 1                    | orders=9",
        "DELETE FROM log                                    | log=8",
        "SELECT * FROM words WHERE words MATCH 'a'          | words=1",
        "INSERT INTO words VALUES ('a')                     | words=2",
        "SELECT * FROM words_content                        | words=1",
        "SELECT * FROM json_each('[]')                      | ",
        "SELECT * FROM sqlite_schema, pragma_table_info('log') | ",
        "EXPLAIN QUERY PLAN SELECT * FROM log               | log=1",
        "EXPLAIN LOCKSTEP DELETE FROM log                   | log=8",
        "UPDATE sqlite_sequence SET seq = 1                 | sqlite_sequence=4",
        "SELECT * FROM sqlite_sequence                      | sqlite_sequence=1",
        "SELECT * FROM log, 'sqlite_sequence'               | log=1,sqlite_sequence=1",
        "SELECT seq FROM sqlite_sequence WHERE name = 'log' | log=1",
        "SELECT seq FROM sqlite_sequence WHERE name = 'log' OR 1 | sqlite_sequence=1",
        "DELETE FROM sqlite_sequence WHERE name = 'orders'  | orders=4",
        "CREATE VIEW w AS SELECT 1                          | *16",
        "ANALYZE                                            | *16",
        "PRAGMA user_version = 2                            | *16",
        "PRAGMA foreign_key_check                           | *16",
        "SELECT * FROM pragma_foreign_key_check('log')      | *16",
        "SELECT * FROM pragma_foreign_key_check, dbstat     | *32",
        "PRAGMA table_info(log)                             | ",
        "SELECT * FROM pragma_integrity_check               | *32",
        "SELECT * FROM dbstat                               | *32",
        "SELECT name FROM pragma_database_list              | ",
        "SELECT * FROM pragma_database_list                 | *32",
        "SELECT 1 FROM 'pragma_database_list' WHERE file > ''   | *32",
        "SELECT * FROM lockstep.nodes, log                  | log=1",
        "SELECT * FROM lockstep.nodes, items                | items=1,items>orders=1",
        "EXPLAIN SELECT * FROM lockstep.nodes, items        | items=1,items>orders=1",
        "SELECT * FROM lockstep.statements                  | *32",
        "GRANT SELECT ON log TO public                      | log=16384",
        "SAVEPOINT a                                        | ",
        "INSERT INTO log VALUES (nextval('public.\"Seq\"'))  | log=2,seq=128",
        "INSERT INTO log VALUES (NEXT VALUE FOR seq)        | log=2,seq=128",
        "INSERT INTO log SELECT nextval(item) FROM orders   | *32",
        "INSERT INTO numbered (x) VALUES ('nextval(')       | numbered=2",
        "SELECT nextval('seq')                              | seq=128",
      })
  void eachStatementNeedsWhatItNames(String sql, String rights) throws Exception {
    RequiredRights required = analyzer.required(analyze(sql));
    List<String> found = new ArrayList<>();
    for (RequiredRights.Demand demand : required.demands()) {
      String actor = demand.actor().equals(Actor.CALLER) ? "" : demand.actor().ownerOf() + ">";
      if (demand.need() instanceof Need.General general) {
        found.add("*" + general.privilege().bit());
      } else if (demand.need() instanceof Need.OnObject need
          && !need.id().equals(Securable.PUBLIC_SCHEMA)) {
        found.add(actor + need.id() + "=" + need.privileges());
      }
    }
    found.sort(null);
    assertThat(String.join(",", found)).isEqualTo(rights == null ? "" : rights);
  }
}
