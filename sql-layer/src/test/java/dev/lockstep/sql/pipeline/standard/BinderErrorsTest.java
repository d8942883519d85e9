package dev.lockstep.sql.pipeline.standard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.lockstep.sql.legacy.schema.SchemaReader;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.ParsedStatement;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The errors that the binder finds without SQLite's compiler. */
final class BinderErrorsTest {
  private Connection connection;

  @BeforeEach
  void open() throws SQLException {
    connection = DriverManager.getConnection("jdbc:sqlite::memory:");
    run("CREATE TABLE customer (id INTEGER PRIMARY KEY, name TEXT, city TEXT)");
    run("CREATE TABLE orders (id INTEGER PRIMARY KEY, total INTEGER)");
  }

  @AfterEach
  void close() throws SQLException {
    connection.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          42P01 | no such table: main.custmer | customer | SELECT 1 AS custmer FROM main.«custmer»
          42P01 | no such table: recnt        | recent   | WITH recent AS (SELECT 1) SELECT * FROM «recnt»
          42P01 | no such table: ordesr       | orders   | DELETE FROM «ordesr»
          42P01 | no such table: order_       | orders   | SELECT «order_».* FROM orders
          42703 | no such column: c.nme       | name     | SELECT c.id, c.«nme» FROM customer c
          42703 | no such column: nme         | name     | UPDATE customer SET «nme» = 1
          42703 | table customer has no column named cty | city | INSERT INTO customer («cty») VALUES (1)
          42702 | ambiguous column name: id   |          | SELECT customer.id, «id» FROM customer, orders
          42702 | ambiguous column name: id   |          | SELECT c.id, o.id FROM customer c, orders o ORDER BY «id»
          42883 | no such function: lenght    | length   | SELECT length('a'), «lenght»('b')
          """)
  void wrongNameIsShownWithTheNearest(String state, String message, String meant, String marked) {
    StatementException refusal = refusal(marked.replace("«", "").replace("»", ""));

    assertThat(refusal.error().sqlState()).isEqualTo(state);
    assertThat(refusal.error().message()).isEqualTo(message);
    assertThat(refusal.place().start()).isEqualTo(marked.indexOf('«'));
    assertThat(refusal.place().end()).isEqualTo(marked.indexOf('»') - 1);
    assertThat(refusal.place().meant()).isEqualTo(Stream.ofNullable(meant).toList());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          SELECT id FROM orders WHERE count(*) > 1
          SELECT count(*) FROM orders WHERE max(total) > 1
          SELECT max(min(total)) FROM orders
          SELECT total FROM orders GROUP BY count(*)
          SELECT total FROM orders ORDER BY count(*)
          SELECT id FROM orders WHERE row_number() OVER () = 1
          SELECT row_number() FROM orders
          SELECT sum(rank() OVER ()) FROM orders
          UPDATE orders SET total = max(total) + (SELECT min(total) FROM orders)
          UPDATE orders SET (id, total) = (1, 2, 3)
          INSERT INTO orders VALUES (1, 2, 3)
          INSERT INTO orders (id, total) VALUES (1)
          INSERT INTO orders (id) VALUES (1), (2, 3)
          SELECT 1 UNION ALL SELECT 1, 2
          SELECT (SELECT 1, 2)
          WITH c (x, y) AS (SELECT 1) SELECT * FROM c
          SELECT * FROM customer JOIN orders USING (total)
          """)
  void misplacedAggregateOrWrongWidthIsWordedAsInSqlitesMode(String sql) {
    assertThatThrownBy(() -> run(sql)).hasMessageContaining(refusal(sql).error().message());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          SELECT * FROM item                | CREATE TABLE item (id)
          SELECT zip::text FROM customer    | ALTER TABLE customer ADD zip
          UPDATE customer SET zip = 1       | ALTER TABLE customer ADD zip
          SELECT id FROM customer, orders   | ALTER TABLE orders RENAME id TO number
          """)
  void probeFailsUntilTheSchemaChanges(String sql, String remedy) throws SQLException {
    StatementException refusal = refusal(sql);

    assertThatThrownBy(() -> run(refusal.probe())).hasMessageContaining(refusal.error().message());
    run(remedy);
    run(refusal.probe());
  }

  private StatementException refusal(String sql) {
    return catchThrowableOfType(
        StatementException.class,
        () ->
            new StandardTranslator(SchemaReader.catalogOf(connection))
                .translate(ParsedStatement.of(sql, Dialect.EXTENDED)));
  }

  private void run(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }
}
