package dev.lockstep.testkit.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.server.node.NodeSecurity;
import dev.lockstep.server.node.Secret;
import dev.lockstep.testkit.LocalCluster;
import dev.lockstep.testkit.junit.LockstepExtension;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.JDBCType;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What tools are told of the comments, constraints and types of the standard mode. */
@Tag("slow")
final class StandardModeMetaDataIT {
  @RegisterExtension
  static final LockstepExtension NODE = LockstepExtension.oneNode().keepingData();

  private static Connection connection;
  private static DatabaseMetaData meta;

  @BeforeAll
  static void createTable() throws SQLException {
    connection = DriverManager.getConnection(NODE.jdbcUrl());
    meta = connection.getMetaData();
    run(
        """
        CREATE TABLE item (qty INTEGER, price DECIMAL(10,2), fee MONEY, due DATE, seen TIMESTAMP(3),
          made TIMESTAMP WITHOUT TIME ZONE, doc JSONB, data BLOB, ratio REAL)
        """,
        """
        INSERT INTO item VALUES (2, 1.5, 1, '2026-01-02', now(), now(), '{"a": 1}', x'0102', NULL)
        """);
  }

  @AfterAll
  static void disconnect() throws SQLException {
    connection.close();
  }

  @Test
  void remarksFollowTheirTableAndColumn() throws SQLException {
    run(
        "CREATE TABLE box (id SERIAL PRIMARY KEY, mass INTEGER, note TEXT)",
        "COMMENT ON TABLE box IS 'It''s sent'",
        "COMMENT ON COLUMN box.mass IS 'In grams, (net'",
        "COMMENT ON COLUMN box.note IS 'Gone'",
        "COMMENT ON COLUMN box.note IS NULL",
        "ALTER TABLE box RENAME COLUMN mass TO weight",
        "ALTER TABLE box ALTER COLUMN weight TYPE DECIMAL(8,1)",
        "ALTER TABLE box RENAME TO parcel");

    assertThat(rows(meta.getTables(null, null, "parcel", null), "REMARKS"))
        .containsExactly("It's sent");
    assertThat(rows(meta.getColumns(null, null, "parcel", null), "COLUMN_NAME", "REMARKS"))
        .containsExactly("id null", "weight In grams, (net", "note null");
  }

  @Test
  void viewsKeepTheirRemarksAndTheirText() throws SQLException {
    run(
        "CREATE TABLE sale (amount DECIMAL(8,2))",
        "CREATE VIEW gross AS SELECT amount * 1.19 AS total, 1 AS one FROM sale",
        "COMMENT ON COLUMN gross.TOTAL IS 'With tax'",
        "COMMENT ON COLUMN gross.one IS 'Gone'",
        "COMMENT ON VIEW gross IS 'Old'",
        "COMMENT ON COLUMN gross.one IS NULL",
        "CREATE OR REPLACE VIEW gross AS SELECT amount * 1.07 AS total, 1 AS one FROM sale",
        "COMMENT ON VIEW gross IS 'For */ bills'",
        "ALTER TABLE sale ALTER COLUMN amount TYPE DECIMAL(9,3)");

    assertThat(rows(meta.getTables(null, null, "gross", null), "REMARKS"))
        .containsExactly("For * / bills");
    assertThat(rows(meta.getColumns(null, null, "gross", null), "REMARKS"))
        .containsExactly("With tax", "null");
    try (Statement statement = connection.createStatement()) {
      assertThat(
              rows(
                      statement.executeQuery("SELECT sql FROM sqlite_schema WHERE name = 'gross'"),
                      "sql")
                  .get(0))
          .contains("amount * 1.07 AS total");
    }
    assertThatThrownBy(() -> run("COMMENT ON COLUMN gross.net IS 'No'"))
        .hasFieldOrPropertyWithValue("SQLState", "42703");
  }

  @Test
  void searchForRemarksDoesNotKeepABrokenViewFromBeingReplaced(@TempDir Path directory)
      throws Exception {
    // Only SQLite's mode lets a view outlive its table.
    try (LocalCluster node = LocalCluster.startInSqliteMode(directory, 1);
        Connection plain = DriverManager.getConnection(node.jdbcUrl())) {
      run(
          plain,
          "CREATE TABLE gone (a)",
          "CREATE VIEW broken AS SELECT a FROM gone",
          "DROP TABLE gone",
          "CREATE OR REPLACE VIEW broken AS SELECT 1 AS b");

      assertThat(rows(plain.getMetaData().getColumns(null, null, "broken", null), "COLUMN_NAME"))
          .containsExactly("b");
    }
  }

  @Test
  void indexesShowTheirWrittenExpressions() throws SQLException {
    run(
        "CREATE TABLE member (email TEXT, since DATE)",
        "CREATE INDEX by_email ON member (lower(email) DESC) WHERE since > DATE '2020-01-01'");

    assertThat(
            rows(
                meta.getIndexInfo(null, null, "member", false, true),
                "COLUMN_NAME",
                "FILTER_CONDITION"))
        .containsExactly("lower(email) since > date '2020-01-01'");
  }

  /** Replicas repeat the queries of a writing transaction, and must get the same results. */
  @Test
  void userWithoutRightsOnATableReadsItsMetadataWhileWriting(@TempDir Path directory)
      throws Exception {
    NodeSecurity secret =
        new NodeSecurity(null, new Secret("the secret of these three nodes"), null, false);
    try (LocalCluster cluster =
        LocalCluster.start(directory, 3, node -> node.withSecurity(secret))) {
      String url = cluster.jdbcUrl();
      try (Connection first = DriverManager.getConnection(url)) {
        run(first, "CREATE USER ann SUPERUSER PASSWORD 'secret'");
      }
      try (Connection ann = DriverManager.getConnection(url, "ann", "secret")) {
        run(
            ann,
            "CREATE TABLE pay (id SERIAL PRIMARY KEY, a INTEGER CONSTRAINT once UNIQUE)",
            "COMMENT ON COLUMN pay.a IS 'Net'",
            "CREATE TABLE log (a INTEGER)",
            "CREATE USER ben PASSWORD 'secret'",
            "GRANT INSERT ON log TO ben");
      }
      try (Connection ben = DriverManager.getConnection(url, "ben", "secret")) {
        ben.setAutoCommit(false);
        run(ben, "INSERT INTO log VALUES (1)");
        DatabaseMetaData seen = ben.getMetaData();

        assertThat(rows(seen.getColumns(null, null, "pay", "a"), "REMARKS")).containsExactly("Net");
        assertThat(rows(seen.getIndexInfo(null, null, "pay", true, true), "INDEX_NAME"))
            .containsExactly("once", "pay_pkey");
        assertThat(rows(seen.getPrimaryKeys(null, null, "pay"), "PK_NAME"))
            .containsExactly("pay_pkey");
        ben.commit();
      }
    }
  }

  @Test
  void constraintsHaveTheirNames() throws SQLException {
    run(
        """
        CREATE TABLE seat (code TEXT CONSTRAINT seat_key PRIMARY KEY, a INTEGER UNIQUE, b INTEGER,
          next TEXT CONSTRAINT beside REFERENCES seat, CONSTRAINT place UNIQUE (b, a))
        """,
        "ALTER TABLE seat ADD CONSTRAINT added UNIQUE (next)");

    assertThat(rows(meta.getIndexInfo(null, null, "seat", true, true), "INDEX_NAME", "COLUMN_NAME"))
        .containsExactlyInAnyOrder(
            "added next", "place b", "place a", "seat_key code", "seat_a_key a");
    assertThat(rows(meta.getImportedKeys(null, null, "seat"), "FK_NAME", "PK_NAME"))
        .containsExactly("beside seat_key");
  }

  @Test
  void columnsHavePrecisionAndScale() throws SQLException {
    assertThat(
            rows(
                meta.getColumns(null, null, "item", null),
                "COLUMN_NAME",
                "DATA_TYPE",
                "COLUMN_SIZE",
                "DECIMAL_DIGITS"))
        .contains("price 2 10 2", "fee 2 19 2", "due 91 13 0", "seen 93 26 3", "made 93 29 6");
  }

  @Test
  void everyListedTypeCanBeDeclared() throws SQLException {
    assertThat(rows(meta.getTypeInfo(), "TYPE_NAME", "PRECISION", "MAXIMUM_SCALE"))
        .contains("numeric 1000 1000", "timestamptz 6 0");
    List<String> names = rows(meta.getTypeInfo(), "TYPE_NAME");
    StringJoiner table = new StringJoiner(", ", "CREATE TABLE kinds (", ")");
    names.forEach(name -> table.add("c" + names.indexOf(name) + " " + name));
    run(table.toString());

    assertThat(names).contains("uuid", "jsonb", "inet", "tstzrange");
    assertThat(rows(meta.getColumns(null, null, "kinds", null), "DATA_TYPE"))
        .isEqualTo(rows(meta.getTypeInfo(), "DATA_TYPE"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          random()           | DOUBLE    | Double
          greatest(qty, 1)   | INTEGER   | Integer
          doc ->> 'a'        | VARCHAR   | String
          count(*)           | BIGINT    | Long
          substr(data, 1, 1) | BINARY    | byte[]
          coalesce(ratio, 0) | REAL      | Float
          price * qty        | NUMERIC   | BigDecimal
          made               | TIMESTAMP | Timestamp
          """)
  void resultsHaveTheBoundTypes(String expression, JDBCType type, String javaClass)
      throws Exception {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("SELECT " + expression + " FROM item")) {
      ResultSetMetaData columns = row.getMetaData();
      assertThat(row.next()).isTrue();

      assertThat(JDBCType.valueOf(columns.getColumnType(1))).isEqualTo(type);
      assertThat(columns.getColumnTypeName(1)).isNotEqualTo("ANY");
      assertThat(row.getObject(1)).isInstanceOf(Class.forName(columns.getColumnClassName(1)));
      assertThat(row.getObject(1).getClass().getSimpleName()).isEqualTo(javaClass);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          due + 7 > ?                 | DATE
          seen - INTERVAL '1 day' < ? | TIMESTAMP
          made = ?                    | TIMESTAMP WITHOUT TIME ZONE
          ?::uuid IS NULL             | UUID
          random() < ?                | REAL
          price = ?                   | DECIMAL
          data = ?                    | BLOB
          """)
  void parametersHaveTheBoundTypes(String condition, String type) throws SQLException {
    try (PreparedStatement query =
        connection.prepareStatement("SELECT 1 FROM item WHERE " + condition)) {
      assertThat(query.getParameterMetaData().getParameterTypeName(1)).isEqualTo(type);
    }
  }

  private static void run(String... statements) throws SQLException {
    run(connection, statements);
  }

  private static void run(Connection user, String... statements) throws SQLException {
    try (Statement statement = user.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  private static List<String> rows(ResultSet result, String... columns) throws SQLException {
    try (result) {
      List<String> rows = new ArrayList<>();
      while (result.next()) {
        StringJoiner row = new StringJoiner(" ");
        for (String column : columns) {
          row.add(result.getString(column));
        }
        rows.add(row.toString());
      }
      return rows;
    }
  }
}
