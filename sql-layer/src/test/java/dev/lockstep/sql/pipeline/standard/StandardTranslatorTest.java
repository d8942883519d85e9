package dev.lockstep.sql.pipeline.standard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.legacy.schema.SchemaReader;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.runtime.function.ReplacedFunctions;
import dev.lockstep.sql.runtime.function.StatementContext;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.runtime.value.ParameterCheck;
import dev.lockstep.sql.runtime.value.ParameterCoercion;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.text.AggregateNames;
import dev.lockstep.sql.type.Site.Destination;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Rewritten statements on a SQLite in memory. Its tables have no checks of their types. */
final class StandardTranslatorTest {
  private static final String TABLES =
      """
      CREATE TABLE t (id INTEGER PRIMARY KEY, price DECIMAL(10,2), qty INT, big BIGINT, due DATE,
          seen TIMESTAMP, name VARCHAR(6), tag UUID, weight REAL);
      CREATE TABLE log (amount DECIMAL(4,1), day DATE);
      INSERT INTO t VALUES (1, 0.30, 3, 9223372036854775807, '2026-01-31', '2026-01-31 00:00:00',
          'Ölmann', '7c9e6679-7425-40de-944b-e07fc1f90ae7', 2.5);
      """;

  private Connection connection;
  private ReplacedFunctions functions;

  @BeforeEach
  void open() throws SQLException {
    connection = plainSqlite();
    functions =
        ReplacedFunctions.register(
            connection, new StatementContext(), ReplacedFunctions.Session.OF_THE_CLIENT);
  }

  @AfterEach
  void close() throws SQLException {
    connection.close();
    functions.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      quoteCharacter = '~',
      textBlock =
          """
          price - 0.10                                        => 0.2
          (price)*qty                                         => 0.9
          10.00 / 4                                           => 2.5
          7 / qty                                             => 2
          1 / price                                           => 3.3333333333333333
          round(1.005, 2)                                     => 1.01
          truncate(19.99, 2)                                  => 19.99
          price * 100000000000000000                          => 30000000000000000
          price + 1000000000000000                            => 1000000000000000.3
          big + 1                                             => 22003
          sum(big * qty)                                      => 22003
          sum(price / 3) FILTER (WHERE 0)                     => null
          sum(name)                                           => 22P02
          sum(price)::text                                    => 0.30
          qty / 0                                             => 22012
          price / 0 * nullif(qty, 3)                          => 22012
          weight / 0                                          => 22012
          qty / nullif(0, 0)                                  => null
          coalesce(1, weight) / 2                             => 0.5
          CAST(weight AS INT) || CAST(2.5 AS INT)             => 23
          due + 7                                             => 2026-02-07
          due - '2026-01-01'                                  => 30
          due + 3000000                                       => 22008
          due + INTERVAL (qty - 2) MONTH                      => 2026-02-28 00:00:00
          seen - (qty || ' hours')::interval                  => 2026-01-30 21:00:00
          seen = TIMESTAMP WITH TIME ZONE '2026-01-31 02:00+02' => 1
          EXTRACT(EPOCH FROM avg(seen - DATE '2026-01-30'))   => 86400
          EXTRACT(HOUR FROM sum(seen - due))                  => 0
          seen - due                                          => 00:00:00
          seen + INTERVAL 'soon'                              => 22007
          INTERVAL '1 month' > INTERVAL '2 months'            => 0
          count(*) OVER (ORDER BY due RANGE 1 PRECEDING)      => 0AL01
          due = '2026-02-30'                                  => 22008
          due * 2                                             => 42883
          due > 2025                                          => 42883
          name > 20                                           => 42883
          coalesce(due, 0)                                    => 42804
          1 || 2 + 3                                          => 15
          name::path                                          => 0AL01
          '[1]'::jsonb                                        => [1]
          tag = '7C9E6679-7425-40DE-944B-E07FC1F90AE7'        => 1
          greatest(NULL, 7)                                   => 7
          upper(name || 'ß')                                  => ÖLMANNß
          name LIKE '%M%'                                     => 0
          name ILIKE 'öL' || '%'                              => 1
          name LIKE 'a!' ESCAPE '!'                           => 22025
          "nmae"                                              => 42703
          lockstep_number('d +', 1)                           => 22023
          round(price, 1000000000)                            => 22003
          big + 1 > big                                       => 22003
          count(*) OVER (ORDER BY big * 2)                    => 22003
          sign(big + 1)                                       => 22003
          (big + 1) * weight                                  => 22003
          big - 1 < big                                       => 1
          10.00 / qty * qty = 10                              => 0
          1 / price > 3.33333333333333                        => 1
          1 / price = (SELECT 1 / price)                      => 1
          '[1.50]' ->> 0 = '1.50'                             => 1
          (SELECT '[true]') ->> 0                             => true
          (SELECT '[null]') ->> 0 IS NULL                     => 1
          '[7]' ->> 0 > 5                                     => 42883
          'a  '::char(3) = 'a '                               => 1
          quote(' '::char(1))                                 => ' '
          name::char                                          => 0AL01
          seen = '2026-01-31 02:00+02'                        => 0
          seen = '2026-01-31 00:00+00'                        => 1
          now() > '1900-01-31 02:00+02'                       => 1
          now() - INTERVAL '1 day' > '1900-01-31 02:00+02'    => 1
          localtimestamp > '2000-01-31 02:00+02'              => 0
          (due || ' 02:00+02')::timestamp                     => 2026-01-31 02:00:00
          (due || ' 02:00+02')::timestamptz = seen            => 1
          sqrt(-qty)                                          => 22003
          ln((SELECT 0))                                      => 22003
          exp(1000)                                           => 22003
          power(NULL, 2)                                      => null
          sqrt((SELECT 6.25))                                 => 2.5
          substr(name, qty - 4)                               => Ölmann
          substring(name, -1)                                 => Ölmann
          substr(name, -qty)                                  => 0AL01
          substr(name, qty, -1)                               => 22023
          substr(name, (SELECT -1), 3)                        => 22023
          (weight * 2) || ' ' || (weight / 100000)            => 5 2.5e-05
          'a '::varchar = 'a'::char(3)                        => 1
          'a '::text = 'a'::char(3)                           => 0
          coalesce(NULL::char(1), 'ab ') = 'ab  '             => 1
          length(' '::char(1))                                => 0
          (SELECT value FROM json_each('[1,2]'))              => 21000
          qty = (VALUES (3), (4))                             => 21000
          (qty IN (VALUES (3), (4)))::int                     => 1
          (SELECT amount FROM log)                            => null
          (SELECT u.price FROM t u WHERE u.qty = t.qty) - 0.1 => 0.2
          name, count(*)                                      => 42803
          NOT name                                            => 42804
          CASE WHEN 'true' THEN 1 END                         => 1
          """)
  void expressionHasItsValueOrState(String expression, String expected) {
    assertThat(answer("SELECT " + expression + " FROM t")).isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT main.t.price - 0.1 FROM main.t NOT INDEXED",
        "SELECT [p] - 0.1 FROM (SELECT u.*, price 'p' FROM t u)",
        "SELECT (SELECT price - 0.1 FROM (SELECT 1)) FROM t",
        "SELECT price - 0.1 FROM (t a JOIN t b USING (price)) WHERE b.rowid = 1",
        "SELECT price - 0.1 FROM (SELECT 0 AS price) NATURAL RIGHT JOIN t",
        "SELECT 0.2, price p FROM t GROUP BY 2 HAVING p - 0.1 = 0.2",
        "SELECT 0.2 FROM t, (SELECT '2026-01-31' AS day) WHERE seen = day",
        "SELECT column1 - 0.1 FROM (VALUES (0.3), (1))",
        "SELECT sum(price) OVER w - 0.1 FROM t WINDOW w AS (ORDER BY id ROWS CURRENT ROW)",
        "SELECT price - value FROM t, json_each('[0.1]')",
        "WITH a AS (SELECT * FROM b), b (x) AS (SELECT price FROM t) SELECT x - 0.1 FROM a",
        "WITH t AS (SELECT 0.3 AS due) SELECT due - 0.1 FROM t WHERE 0.3 IN t",
        "WITH r (x) AS (SELECT 0.3 UNION SELECT x - 0.05 FROM r WHERE x > 0.2) SELECT min(x) FROM"
            + " r",
        "SELECT price FROM t UNION SELECT price - 0.1 AS x FROM t ORDER BY x",
        "UPDATE t AS u SET price = u.price - v.x FROM (SELECT 0.1 x) v RETURNING price",
        "UPDATE t SET (price, qty) = (SELECT 0.195, 1) RETURNING price",
        "INSERT INTO log SELECT * FROM (SELECT price / 2, seen FROM t) RETURNING amount",
        "DELETE FROM t WHERE(price)*3=0.9 RETURNING price-0.1"
      })
  void typesFollowNames(String sql) {
    assertThat(answer(sql)).isEqualTo("0.2");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT * FROM t WHERE id = ? AND due BETWEEN ? AND ? AND tag IN (?, ?) AND price > 0.10",
        "UPDATE t SET qty = qty + 1, price = ?, due = NULL WHERE (id, name) = (?, ?)",
        "INSERT INTO t (id, qty, price, due) VALUES (NULL, nextval('s'), ?, '2026-01-01')",
        "INSERT INTO t (id, due) SELECT ?, ? WHERE NOT EXISTS (SELECT 1 FROM t WHERE id = ?)",
        "UPDATE t SET big = big + 1 WHERE id = ?",
        "SELECT (SELECT name FROM t WHERE id = ?), (SELECT max(day) FROM log)",
        "SELECT id AS k FROM t ORDER BY k DESC, 1, t.id, rowid",
        "SELECT * FROM t WHERE qty = ? AND seen <= ? ORDER BY seen, id LIMIT 1",
        "SELECT t.id FROM t LEFT JOIN log ORDER BY t.id, day NULLS FIRST",
        "SELECT name FROM sqlite_schema WHERE name LIKE 'T%'"
      })
  void textStaysSoThatPlanAndKeyRangesDo(String sql) throws Exception {
    assertThat(rewrite(sql).sql()).isEqualTo(sql);
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      textBlock =
          """
          SELECT qty FROM t GROUP BY name                                       => 42803
          SELECT * FROM t GROUP BY name                                         => 42803
          SELECT seen FROM t GROUP BY date(seen)                                => 42803
          SELECT qty FROM t GROUP BY qty HAVING price > 0                       => 42803
          SELECT qty FROM t GROUP BY qty ORDER BY due                           => 42803
          SELECT b.qty FROM t a, t b GROUP BY a.id, a.qty                       => 42803
          SELECT qty, t.* FROM log RIGHT JOIN t GROUP BY t.id                   => 3
          SELECT (T.QTY / 2) + 2 FROM t WHERE price > 0 GROUP BY qty / 2        => 3
          SELECT qty AS n, sum(price) AS price FROM t GROUP BY n ORDER BY price => 3
          SELECT extract(day FROM due) FROM t GROUP BY EXTRACT(DAY FROM due)    => 31
          SELECT extract(day FROM due) FROM t GROUP BY EXTRACT(YEAR FROM due)   => 42803
          SELECT price::numeric(5, 1) FROM t GROUP BY price::decimal(5,1)       => 0.3
          SELECT price::numeric(5,2) FROM t GROUP BY price::numeric(5,1)        => 42803
          SELECT qty != 3 FROM t GROUP BY qty <> 3                              => 0
          SELECT b.* FROM t a, t b GROUP BY b.id ORDER BY name                  => 1
          SELECT qty, sum(price) OVER w FROM t WINDOW w AS ()                   => 3
          SELECT qty, (SELECT qty + count(*) FROM log) FROM t GROUP BY 1        => 3
          """)
  void columnsMustBeGroupedOrAggregated(String sql, String expected) {
    assertThat(answer(sql)).isEqualTo(expected);
  }

  @Test
  void lookupByKeyThatIgnoresCaseIsCheckedForSeveralRows() throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.executeUpdate(
          "CREATE TABLE word (id TEXT PRIMARY KEY, folded TEXT COLLATE NOCASE);"
              + " INSERT INTO word VALUES ('a', 'a'), ('A', 'A')");
    }

    assertThat(answer("SELECT (SELECT id FROM word WHERE w.folded = id) FROM word w"))
        .isEqualTo("21000");
  }

  @Test
  void viewFindsAPositionInAColumn() {
    answer("CREATE VIEW v AS SELECT position(lower('A') IN name::text)::int + 1 FROM t");

    assertThat(answer("SELECT * FROM v")).isEqualTo("5");
  }

  @Test
  void everyAggregateIsKnown() {
    String names =
        answer("SELECT group_concat(DISTINCT name) FROM pragma_function_list WHERE type <> 's'");

    assertThat(names.split(",", -1))
        .filteredOn(name -> !name.matches(".*rank|.*_value|row_number|ntile|cume_dist|lag|lead"))
        .containsAll(AggregateNames.ALL)
        .allMatch(AggregateNames::contains);
  }

  @ParameterizedTest
  @CsvSource({
    "0.10, 0.2",
    "0.005, 0.3",
    "0.305, -0.01",
    "0.00500000000000000001, 0.29",
    "-0.005, 0.31",
    "much, 22P02"
  })
  void paymentIsRoundedAfterTheSubtractionWithoutAJavaFunction(String amount, String expected)
      throws Exception {
    String payment = "UPDATE t SET price = price - ? RETURNING price";

    assertThat(answer(payment, amount)).isEqualTo(expected);
    assertThat(rewrite(payment).sql()).doesNotContain("lockstep_");
  }

  @Test
  void amountThatIsAlsoComparedKeepsItsValue() {
    assertThat(answer("UPDATE t SET price = price - :p WHERE price >= :p RETURNING price", 0.1))
        .isEqualTo("0.2");
  }

  @Test
  void checksInAViewNeedNoFunctionsAndAreAddedOnce() throws Exception {
    TranslatedStatement view =
        rewrite(
            "CREATE VIEW v AS SELECT (SELECT day FROM log) a, sqrt(qty) b, substr(name, qty) c,"
                + " substr(name, qty, qty) d, name = 'a'::char(2) e, (qty IN (VALUES (3), (4)))"
                + "::int * 0.5 f FROM t");
    answer(view.sql());
    answer("INSERT INTO log (day) VALUES ('2026-01-31')");

    assertThat(rewrite("CREATE VIEW w AS SELECT (SELECT sqrt(qty) FROM t)").warnings()).isEmpty();
    assertThat(rewrite(view.sql())).isEqualTo(view);
    assertThat(answer("SELECT a + 1, f FROM v")).isEqualTo("2026-02-01");
    answer("INSERT INTO log (day) VALUES (NULL)");
    assertThat(answer("SELECT a FROM v")).isEqualTo("21000");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "random()",
        "weight * weight / 2 - weight * qty",
        "sum(weight * 2)",
        "qty << qty >> 1",
        "lag(qty, qty) OVER ()",
        "date(name)",
        "json_array_length(name)",
        "'a'::char(9) LIKE '%a'",
        "concat('a'::char(9), '.')",
        "substr(name, 1, qty)"
      })
  void checkedFunctionInAViewIsPortableAndRewrittenOnce(String value) throws Exception {
    TranslatedStatement view = rewrite("CREATE VIEW v AS SELECT " + value + " AS x FROM t");

    assertThat(view.warnings()).isEmpty();
    assertThat(rewrite(view.sql())).isEqualTo(view);
  }

  @Test
  void castOfAKeyBecomesAConversionOfTheParameter() throws Exception {
    TranslatedStatement delete = rewrite("DELETE FROM t WHERE tag = ?::uuid");

    assertThat(delete.sql()).isEqualTo("DELETE FROM t WHERE tag = ?");
    assertThat(delete.parameters())
        .containsExactly(
            new ParameterCoercion(1, ColumnType.UUID, ParameterCoercion.Use.CAST, null));
  }

  @Test
  void parameterThatIsUsedTwiceIsConvertedForEachUse() {
    assertThat(answer("UPDATE t SET price = :p WHERE price < :p RETURNING price + :p", 0.301))
        .isEqualTo("0.601");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "big + 5 - 10000",
        "big * 10 / 100",
        "big * 31 % 1000",
        "-big - 2",
        "big * 31 & 255"
      })
  void overflowThatComesBackIntoRangeIsNotStored(String value) {
    assertThat(answer("UPDATE t SET big = " + value)).isEqualTo("22003");
    assertThat(answer("SELECT CAST(" + value + " AS BIGINT) FROM t")).isEqualTo("22003");
  }

  @Test
  void untypedTextIsNotStoredAsAFloatingPointNumber() {
    assertThat(answer("UPDATE t SET weight = ? ->> 0", "[\"heavy\"]")).isEqualTo("22P02");
    assertThat(answer("UPDATE t SET weight = ? ->> 0 RETURNING weight", "[1.5]")).isEqualTo("1.5");
  }

  @Test
  void intersectInStoredTextIsRefusedWhereItsPrecedenceMatters() throws SQLException {
    StandardTranslator translator = new StandardTranslator(SchemaReader.catalogOf(connection));

    assertThatThrownBy(() -> translator.translate("SELECT 1 UNION SELECT 2 INTERSECT SELECT 2"))
        .hasMessageContaining("0AL01");
    assertThat(answer("SELECT 1 INTERSECT SELECT 2 UNION SELECT 3")).isEqualTo("3");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "mail LIKE 'zoe%'",
        "mail LIKE 'zoe' || '\\_x'",
        "mail NOT LIKE 'zo\\_%'",
        "mail LIKE 'zoe!_x' ESCAPE '!'",
        "mail LIKE 'zoe%' ESCAPE ''",
        "coalesce(mail, '') LIKE 'zoe%'",
        "(SELECT m FROM (SELECT mail m FROM member)) LIKE 'zoe%'",
        "upper(mail) NOT LIKE 'zoe%'",
        "mail COLLATE BINARY NOT LIKE 'zoe%'",
        "nick NOT LIKE 'zoe'",
        "nick COLLATE \"nocase\" LIKE 'zoe'"
      })
  void likeFollowsTheCollation(String condition) throws Exception {
    answer("CREATE TABLE member (Mail TEXT COLLATE nocase NOT NULL, nick TEXT)");
    answer("INSERT INTO member VALUES ('Zoe_X', 'Zoe')");
    String query = "SELECT count(*) FROM member WHERE " + condition;

    assertThat(answer(query)).isEqualTo("1");
    assertThat(answer(rewrite(query).sql())).isEqualTo("1");
  }

  @Test
  void boundValuesThatNeedATypeAreRefused() {
    assertThat(answer("SELECT ? < ?", "2026-01-01", "2026-01-02")).isEqualTo("1");
    assertThat(answer("SELECT ? < ?", "2026-01-01", "2026-01-01 00:00:00")).isEqualTo("42804");
    assertThat(answer("SELECT ? < ?::timestamp", "2026-01-01", "2026-01-01 00:00:00"))
        .isEqualTo("0");
    assertThat(answer("SELECT name = ? FROM t", 7L)).isEqualTo("42804");
    assertThat(answer("SELECT coalesce(qty, ?) / 2 FROM t", 0.5)).isEqualTo("42804");
    assertThat(answer("SELECT coalesce(qty, ?), (qty + ?) / 2 FROM t", 0.5, 1L)).isEqualTo("3");
    assertThat(answer("SELECT coalesce(qty, ?) / 2 FROM t", 1L)).isEqualTo("1");
    assertThat(answer("SELECT x / 2 FROM (SELECT coalesce(qty, ?) x FROM t)", 0.5))
        .isEqualTo("42804");
    assertThat(answer("SELECT coalesce(qty, ?::numeric) / 2 FROM t", 0.5)).isEqualTo("1.5");
  }

  @Test
  void storedDefinitionsSortAndReadJsonWithoutFunctions() throws Exception {
    TranslatedStatement view =
        rewrite(
            "CREATE VIEW v AS SELECT name ->> 'a' AS a FROM t WHERE big + 1 > 0 ORDER BY id DESC");

    assertThat(view.sql()).endsWith("id DESC NULLS FIRST");
    assertThat(view.warnings()).isEmpty();
    assertThat(rewrite(view.sql())).isEqualTo(view);
  }

  @Test
  void timestampIsNoAlternativeToADate() {
    assertThat(answer("SELECT coalesce(due, (SELECT ?)) FROM t", "2026-01-01 10:00:00"))
        .isEqualTo("42804");
    assertThat(answer("SELECT coalesce(?, due) FROM t", "2026-01-01 10:00:00")).isEqualTo("42883");
  }

  @Test
  void conversionFailsBeforeOrIgnoreCanSkipTheRow() {
    assertThat(answer("INSERT OR IGNORE INTO log (amount) SELECT qty * 1000 FROM t"))
        .isEqualTo("22003");
  }

  @Test
  void recursionCannotChangeAType() {
    assertThat(
            answer("WITH r (x) AS (SELECT 1 UNION SELECT x * 0.5 FROM r LIMIT 3) SELECT x FROM r"))
        .isEqualTo("42804");
  }

  @Test
  void longSumIsSplitIntoSeveralCalls() {
    assertThat(answer("SELECT 0" + " + price / 3".repeat(200) + " FROM t")).isEqualTo("20");
  }

  @Test
  void labelsStayAndTypesAreReported() throws Exception {
    TranslatedStatement query = rewrite("SELECT \"price\" * 2, least(due, seen), \"name\" FROM t");

    assertThat(query.resultTypes())
        .extracting(ColumnType::sql)
        .containsExactly("DECIMAL(11,2)", "TIMESTAMP", "VARCHAR(6)");
    try (PreparedStatement statement = connection.prepareStatement(query.sql())) {
      assertThat(statement.getMetaData().getColumnLabel(1)).isEqualTo("\"price\" * 2");
      assertThat(statement.getMetaData().getColumnLabel(2)).isEqualTo("least(due, seen)");
      assertThat(statement.getMetaData().getColumnLabel(3)).isEqualTo("name");
    }
  }

  @Test
  void otherProgramsReadAViewOfShortAmountsAndDays() throws Exception {
    TranslatedStatement view =
        rewrite("CREATE VIEW v AS SELECT round(price * 3 * 1.05, 2) a, due + 1 b FROM t");

    assertThat(view.warnings()).isEmpty();
    assertThat(rewrite(view.sql())).isEqualTo(view);
    try (Connection plain = plainSqlite();
        Statement statement = plain.createStatement()) {
      statement.execute(view.sql());
      assertThat(statement.executeQuery("SELECT a || ' ' || b FROM v").getString(1))
          .isEqualTo("0.95 2026-02-01");
    }
    assertThat(rewrite("CREATE VIEW w AS SELECT price / qty FROM t").warnings()).hasSize(1);
  }

  @Test
  void viewThatWasWrittenForAnotherScaleIsRefused() {
    answer("CREATE VIEW v AS SELECT amount * 2 FROM log");
    answer("DROP TABLE log");
    answer("CREATE TABLE log (amount DECIMAL(8,4))");

    assertThat(answer("SELECT * FROM v")).isEqualTo("2BP01");
  }

  @Test
  void viewKeepsTheFieldsOfADifference() {
    answer("CREATE VIEW v AS SELECT seen - DATE '2026-01-01' AS age FROM t");

    assertThat(answer("SELECT EXTRACT(DAY FROM age) FROM v")).isEqualTo("30");
  }

  @Test
  void namesInTriggersAreChecked() {
    assertThat(
            answer(
                "CREATE TRIGGER g DELETE ON t BEGIN DELETE FROM log WHERE \"dya\" NOT NULL; END"))
        .isEqualTo("42703");
  }

  @Test
  void upsertFindsAnIndexOnAnExpression() {
    answer("CREATE UNIQUE INDEX i ON t (lower(name))");

    assertThat(
            answer(
                "INSERT INTO t (name) VALUES ('öLMANN') ON CONFLICT (lower(name))"
                    + " DO UPDATE SET qty = qty + 1 RETURNING qty"))
        .isEqualTo("4");
  }

  @Test
  void definitionsNeedNoFunctionsWherePossible() throws Exception {
    Catalog catalog = SchemaReader.catalogOf(connection);
    StandardTranslator translator = new StandardTranslator(catalog);
    CatalogTable table = catalog.table("t");

    assertThat(
            translator
                .translateExpression("1.005", Dialect.EXTENDED, Destination.TABLE, table, "price")
                .sql())
        .isEqualTo("1.01");
    assertThat(
            translator
                .translateExpression(
                    "qty * 1.075", Dialect.EXTENDED, Destination.TABLE, table, "price")
                .callsNodeFunctions())
        .isFalse();
    assertThat(
            translator
                .translateExpression(
                    "price / qty > 0", Dialect.EXTENDED, Destination.TABLE, table, null)
                .callsNodeFunctions())
        .isTrue();
  }

  private static Connection plainSqlite() throws SQLException {
    Connection plain = DriverManager.getConnection("jdbc:sqlite::memory:");
    try (Statement statement = plain.createStatement()) {
      statement.executeUpdate(TABLES);
    }
    return plain;
  }

  private TranslatedStatement rewrite(String sql) throws StatementException, SQLException {
    return new StandardTranslator(SchemaReader.catalogOf(connection))
        .translate(ParsedStatement.of(sql, Dialect.EXTENDED));
  }

  /** The first value of a statement's result, or the SQLSTATE of its failure. */
  private String answer(String sql, Object... parameters) {
    try {
      TranslatedStatement rewritten = rewrite(sql);
      for (ParameterCheck check : rewritten.checks()) {
        check.check(parameters);
      }
      for (ParameterCoercion coercion : rewritten.parameters()) {
        parameters[coercion.number() - 1] = coercion.convert(parameters[coercion.number() - 1]);
      }
      try (PreparedStatement statement = connection.prepareStatement(rewritten.sql())) {
        for (int i = 0; i < parameters.length; i++) {
          statement.setObject(i + 1, parameters[i]);
        }
        return statement.execute() ? String.valueOf(statement.getResultSet().getObject(1)) : "";
      }
    } catch (StatementException e) {
      return e.error().sqlState();
    } catch (InvalidValueException e) {
      return e.sqlState();
    } catch (SQLException e) {
      return SqlErrors.classify(e).error().sqlState();
    }
  }
}
