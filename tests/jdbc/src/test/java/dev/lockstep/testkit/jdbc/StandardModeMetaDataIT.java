package dev.lockstep.testkit.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.junit.LockstepExtension;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What tools are told of the comments, constraints and types of the standard mode. */
final class StandardModeMetaDataIT {
  @RegisterExtension
  static final LockstepExtension NODE = LockstepExtension.oneNode().inStandardMode().keepingData();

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

    assertThat(rows(meta.getTables(null, null, "PARCEL", null), "REMARKS"))
        .containsExactly("It's sent");
    assertThat(rows(meta.getColumns(null, null, "parcel", null), "COLUMN_NAME", "REMARKS"))
        .containsExactly("id null", "weight In grams, (net", "note null");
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
        .containsExactly(
            "added next", "place b", "place a", "seat_key code", "sqlite_autoindex_seat_2 a");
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
        .contains("price 3 10 2", "fee 3 19 2", "due 91 10 null", "seen 93 29 3", "made 93 29 6");
    try (Connection full = DriverManager.getConnection(NODE.jdbcUrl() + "?typeNames=full")) {
      assertThat(rows(full.getMetaData().getColumns(null, null, "item", null), "TYPE_NAME"))
          .contains("DECIMAL(10,2)", "MONEY");
    }
  }

  @Test
  void everyListedTypeCanBeDeclared() throws SQLException {
    assertThat(rows(meta.getTypeInfo(), "TYPE_NAME", "PRECISION", "MAXIMUM_SCALE"))
        .contains("DECIMAL 15 15", "TIMESTAMPTZ 35 9");
    List<String> names = rows(meta.getTypeInfo(), "TYPE_NAME");
    StringJoiner table = new StringJoiner(", ", "CREATE TABLE kinds (", ")");
    names.forEach(name -> table.add("c" + names.indexOf(name) + " " + name));
    run(table.toString());

    assertThat(names).contains("UUID", "JSONB");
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
          count(*)           | BIGINT    | Integer
          substr(data, 1, 1) | BLOB      | byte[]
          coalesce(ratio, 0) | DOUBLE    | Integer
          price * qty        | DECIMAL   | BigDecimal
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
    try (Statement statement = connection.createStatement()) {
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
