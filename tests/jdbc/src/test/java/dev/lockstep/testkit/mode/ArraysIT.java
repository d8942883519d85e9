package dev.lockstep.testkit.mode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.testkit.LocalCluster;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.Array;
import java.sql.Date;
import java.sql.JDBCType;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Time;
import java.sql.Timestamp;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.util.PGobject;

/** Arrays and PostgreSQL's other types in JDBC. The script {@code arrays.sql} covers their SQL. */
@Tag("slow")
final class ArraysIT {
  private static LocalCluster cluster;
  private static TypedSession sql;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    cluster = LocalCluster.startInSqliteMode(directory, 1);
    sql = TypedSession.open(cluster.jdbcUrl());
    // SQLite's mode declares these columns as 0.2.0 did.
    sql.run("CREATE TABLE old (id INT, tags TEXT[], sizes INTEGER ARRAY)");
    sql.run("INSERT INTO old VALUES (1, '{a, b}', '{10, 9}'), (2, 'no array', NULL)");
    sql.run("ALTER DATABASE SET sql_mode = standard");
    sql.close();
    sql = TypedSession.open(cluster.jdbcUrl());
    sql.run("SELECT * FROM old");
  }

  @AfterAll
  static void stop() throws SQLException {
    try {
      sql.close();
    } finally {
      cluster.close();
    }
  }

  @Test
  void elementsComeBackAsTheyWereBound() throws SQLException {
    Map<String, Object[]> arrays =
        Map.of(
            "text", new String[] {"a b", "", null, "null", "{\"\\,}", "$1\n"},
            "int4", new Integer[0],
            "int8", new Long[] {Long.MIN_VALUE, null},
            "numeric(6,2)", new BigDecimal[] {new BigDecimal("1.50")},
            "float8", new Double[] {0.1, 1e-300, Double.NEGATIVE_INFINITY},
            "uuid", new UUID[] {new UUID(1, 2)},
            "date", new Date[] {Date.valueOf("2026-01-02")},
            "time", new Time[] {Time.valueOf("03:04:05")},
            "timestamptz", new Timestamp[] {new Timestamp(1500)},
            "bytea", new byte[][] {{0, -1}, {}});
    for (Map.Entry<String, Object[]> array : arrays.entrySet()) {
      String text = "SELECT ARRAY(SELECT unnest(?::" + array.getKey() + "[]))";
      try (PreparedStatement query = sql.connection().prepareStatement(text)) {
        query.setArray(1, sql.connection().createArrayOf(array.getKey(), array.getValue()));
        ResultSet row = query.executeQuery();
        row.next();
        assertThat(((Array) row.getObject(1)).getArray())
            .hasSameClassAs(array.getValue())
            .isEqualTo(array.getValue());
      }
    }
  }

  @Test
  void arrayIsReadInPartsAndAsPrimitives() throws SQLException {
    try (Statement statement = sql.connection().createStatement();
        ResultSet row = statement.executeQuery("SELECT ARRAY[4, 5, 6] AS a, ARRAY[1, NULL]")) {
      row.next();
      Array array = row.getArray("a");
      assertThat(row.getObject(1, long[].class)).containsExactly(4, 5, 6);
      assertThat(array.getArray(2, 1)).isEqualTo(new Integer[] {5});
      try (ResultSet element = array.getResultSet(3, 9)) {
        element.next();
        assertThat(List.of(element.getObject(1), element.getObject(2))).containsExactly(3, 6);
      }
      assertThatThrownBy(() -> row.getObject(2, int[].class)).hasMessageContaining("NULL");
      array.free();
      assertThatThrownBy(array::getArray).hasMessageContaining("freed");
    }
  }

  @Test
  void boundArraySearchesAnIndex() throws SQLException {
    UUID owner = new UUID(1, 2);
    sql.run("CREATE TABLE item (id BIGINT PRIMARY KEY, name TEXT UNIQUE, owner UUID UNIQUE)");
    sql.run(
        "INSERT INTO item SELECT * FROM unnest(?::int8[], ?::text[], ?::uuid[])",
        new long[] {1, 2},
        new String[] {"007", "7"},
        new UUID[] {owner});
    Map<String, Object> keys =
        Map.of("id", new int[] {1, 3}, "name", new String[] {"007"}, "owner", new UUID[] {owner});
    for (Map.Entry<String, Object> key : keys.entrySet()) {
      String query = "SELECT id FROM item WHERE " + key.getKey() + " = ANY (?)";
      assertThat(sql.run(query, key.getValue())).containsExactly("1");
      assertThat(sql.run("EXPLAIN QUERY PLAN " + query, key.getValue()).toString())
          .contains("SEARCH item");
    }
    assertThat(sql.run("SELECT id FROM item WHERE id <> ALL (?)", (Object) null)).isEmpty();
    assertThat(sql.run("SELECT id FROM item WHERE ARRAY[?, ?] @> ARRAY[id]", 2, 3))
        .containsExactly("2");
    assertThat(sql.run("SELECT id FROM item WHERE ? = ANY (ARRAY[name] || ?)", "7", "{x}"))
        .containsExactly("2");
  }

  @Test
  void uncheckedColumnsKeepTheirValuesAndWorkAsArrays() throws SQLException {
    sql.run("INSERT INTO old VALUES (3, 'anything', ?)", (Object) new int[] {1});
    assertThat(sql.run("SELECT tags FROM old ORDER BY id"))
        .containsExactly("{a, b}", "no array", "anything");
    assertThat(
            sql.run(
                "SELECT 'b' = ANY (tags), sizes[1] > sizes[2], coalesce(sizes, '{}') || 1 FROM old"
                    + " WHERE id = 1"))
        .containsExactly("true true {10,9,1}");
    sql.assertRefused("22P02", "SELECT cardinality(tags) FROM old");
    sql.run("ALTER TABLE old ALTER sizes TYPE INT[]");
    assertThat(sql.run("SELECT id FROM old WHERE sizes = '{10,9}'")).containsExactly("1");
  }

  @Test
  void uncheckedColumnKeepsItsTextAndIsReadAsAnArray() throws SQLException {
    try (Statement statement = sql.connection().createStatement();
        ResultSet row = statement.executeQuery("SELECT tags FROM old WHERE id = 1")) {
      row.next();
      assertThat(row.getString(1)).isEqualTo("{a, b}");
      assertThat(row.getArray(1).getArray()).isEqualTo(new String[] {"a", "b"});
    }
  }

  @Test
  void metadataHasTheNamesOfPostgres() throws SQLException {
    sql.run("CREATE TYPE decision AS ENUM ('yes')");
    sql.run(
        "CREATE TABLE typed (a INT[], b VARCHAR(3)[], c JSONB, d BYTEA, e CITEXT, f decision, g"
            + " DECFLOAT)");
    List<String> ofTable = new ArrayList<>();
    List<String> ofResult = new ArrayList<>();
    try (ResultSet column =
            sql.connection().getMetaData().getColumns(null, "public", "typed", "%");
        Statement statement = sql.connection().createStatement()) {
      ResultSetMetaData result = statement.executeQuery("SELECT * FROM typed").getMetaData();
      for (int i = 1; column.next(); i++) {
        ofTable.add(
            column.getString("TYPE_NAME") + " " + JDBCType.valueOf(column.getInt("DATA_TYPE")));
        ofResult.add(result.getColumnTypeName(i) + " " + JDBCType.valueOf(result.getColumnType(i)));
      }
    }
    assertThat(ofTable)
        .isEqualTo(ofResult)
        .containsExactly(
            "_int4 ARRAY",
            "_varchar ARRAY",
            "jsonb OTHER",
            "bytea BINARY",
            "citext OTHER",
            "decision VARCHAR",
            "float8 DOUBLE");
  }

  @Test
  void objectOfPostgresDriverIsBoundAsItsText() throws SQLException {
    PGobject document = new PGobject();
    document.setValue("{\"a\": 1}");
    assertThat(sql.run("SELECT ?::jsonb ->> 'a'", document)).containsExactly("1");
  }
}
