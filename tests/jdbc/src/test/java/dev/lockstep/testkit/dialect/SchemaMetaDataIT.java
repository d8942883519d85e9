package dev.lockstep.testkit.dialect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** JDBC's metadata of a database whose schemas use the same names. */
final class SchemaMetaDataIT {
  private static final String DEFINITIONS =
      """
      CREATE SCHEMA a_b;
      CREATE SCHEMA axb;
      CREATE TABLE item (id int PRIMARY KEY);
      CREATE TABLE a_b.item (code text PRIMARY KEY, parent int REFERENCES public.item, n int UNIQUE);
      CREATE TABLE axb.item (x int PRIMARY KEY, code text REFERENCES a_b.item);
      CREATE INDEX by_parent ON a_b.item (parent);
      ALTER TABLE a_b.item ADD CONSTRAINT later UNIQUE (parent, n);
      CREATE VIEW axb.items AS SELECT x FROM axb.item;
      CREATE TYPE a_b.size AS ENUM ('s');
      CREATE TYPE axb.size AS ENUM ('l');
      CREATE TABLE axb.box (here axb.size, there a_b.size, several a_b.size[]);
      CREATE TABLE small (id smallserial PRIMARY KEY);
      CREATE TABLE plain (id serial PRIMARY KEY);
      CREATE TABLE given (id int GENERATED ALWAYS AS IDENTITY PRIMARY KEY);
      CREATE TABLE large (id bigserial PRIMARY KEY);
      CREATE VIEW keys (a, b, c, d) AS SELECT * FROM small, plain, given, large;
      CREATE VIEW totals AS SELECT b, count(*) AS n, max(c) AS top FROM keys GROUP BY b;
      COMMENT ON TABLE a_b.item IS 'sold';
      COMMENT ON COLUMN axb.item.x IS 'place';
      CREATE FUNCTION twice(n int) RETURNS int LANGUAGE sql AS 'SELECT 2 * n';
      CREATE FUNCTION axb.twice(t text) RETURNS text LANGUAGE sql AS 'SELECT t || t';
      """;

  private static LocalCluster node;
  private static Connection connection;
  private static DatabaseMetaData meta;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    node = LocalCluster.start(directory, 1);
    connection = DriverManager.getConnection(node.jdbcUrl());
    try (Statement sql = connection.createStatement()) {
      sql.execute(DEFINITIONS);
    }
    connection.setSchema("axb");
    meta = connection.getMetaData();
  }

  @AfterAll
  static void stop() throws SQLException {
    connection.close();
    node.close();
  }

  @Test
  void patternsSelectSchemas() throws SQLException {
    assertThat(rows(meta.getSchemas(null, "a%"), 1)).containsExactly("a_b", "axb");
    assertThat(rows(meta.getTables(null, null, "item%", new String[] {"TABLE", "VIEW"}), 2, 3, 5))
        .containsExactly("a_b item sold", "axb item null", "public item null", "axb items null");
    assertThat(rows(meta.getColumns(null, "a_b", "item", null), 2, 4, 12))
        .containsExactly(
            "a_b code null", "a_b parent null", "a_b n null", "axb x place", "axb code null");
    assertThat(rows(meta.getColumns(null, "public", "item", null), 2, 3, 4))
        .containsExactly("public item id");
    assertThat(rows(meta.getFunctions(null, null, "twice"), 2, 3))
        .containsExactly("axb twice", "public twice");
    assertThat(rows(meta.getFunctionColumns(null, "axb", "twice", "t"), 2, 3, 4))
        .containsExactly("axb twice t");
  }

  @Test
  void invertedIndexesShowTheirKeysAsWritten() throws SQLException {
    try (Statement sql = connection.createStatement()) {
      sql.execute(
          """
          CREATE TABLE town (name text, "Facts" jsonb, tags text[], gone boolean);
          CREATE INDEX by_facts ON town USING gin ("Facts" jsonb_path_ops, tags);
          CREATE INDEX by_name ON town USING gin (lower(name) gin_trgm_ops) WHERE NOT gone
          """);
      try {
        assertThat(rows(meta.getIndexInfo(null, "axb", "town", false, false), 6, 9, 10, 13))
            .containsExactly(
                "by_facts Facts null null",
                "by_facts tags null null",
                "by_name lower(name) null NOT gone");
      } finally {
        sql.execute("DROP TABLE town");
      }
    }
  }

  @Test
  void keysAndIndexesBelongToTheNamedSchema() throws SQLException {
    assertThat(rows(meta.getPrimaryKeys(null, "a_b", "item"), 2, 3, 4, 6))
        .containsExactly("a_b item code item_pkey");
    assertThat(rows(meta.getPrimaryKeys(null, null, "item"), 2, 4))
        .containsExactly("a_b code", "axb x", "public id");
    assertThat(rows(meta.getBestRowIdentifier(null, "axb", "item", 0, true), 2))
        .containsExactly("x");
    assertThat(rows(meta.getIndexInfo(null, "a_b", "item", false, false), 2, 3, 6, 9))
        .containsExactly(
            "a_b item item_n_key n",
            "a_b item item_pkey code",
            "a_b item later parent",
            "a_b item later n",
            "a_b item by_parent parent");
  }

  @Test
  void foreignKeysCrossSchemas() throws SQLException {
    int[] ends = {2, 3, 4, 6, 7, 8, 12, 13};
    String toPublic = "public item id a_b item parent item_parent_fkey item_pkey";
    String fromAxb = "a_b item code axb item code item_code_fkey item_pkey";
    assertThat(rows(meta.getImportedKeys(null, "a_b", "item"), ends)).containsExactly(toPublic);
    assertThat(rows(meta.getExportedKeys(null, "a_b", "item"), ends)).containsExactly(fromAxb);
    assertThat(rows(meta.getImportedKeys(null, "axb", null), ends)).containsExactly(fromAxb);
    assertThat(rows(meta.getCrossReference(null, "public", "item", null, "axb", "item"), ends))
        .isEmpty();
  }

  @Test
  void aTypeOutsideTheSearchPathHasItsSchema() throws SQLException {
    assertThat(rows(meta.getColumns(null, "axb", "box", null), 6))
        .containsExactly("size", "\"a_b\".\"size\"", "\"a_b\".\"_size\"");
  }

  @Test
  void aViewHasTheDeclaredTypesOfSerialKeys() throws SQLException {
    assertThat(rows(meta.getColumns(null, "public", "keys", null), 6))
        .containsExactly("int2", "int4", "int4", "int8");
    assertThat(rows(meta.getColumns(null, "public", "totals", null), 6))
        .containsExactly("int4", "int8", "int4");
  }

  @Test
  void mainIsNoNameForAFurtherSchema() throws SQLException {
    try (Statement sql = connection.createStatement()) {
      assertThatExceptionOfType(SQLException.class)
          .isThrownBy(() -> sql.execute("CREATE SCHEMA IF NOT EXISTS main"))
          .extracting(SQLException::getSQLState)
          .isEqualTo("42939");
    }
  }

  @Test
  void aDefaultPathOfTheDatabaseIsRefusedWithItsRemedy() throws SQLException {
    try (Statement sql = connection.createStatement()) {
      assertThatExceptionOfType(SQLFeatureNotSupportedException.class)
          .isThrownBy(() -> sql.execute("ALTER DATABASE shop SET search_path TO axb, public"))
          .withMessageContaining("currentSchema");
    }
  }

  private static List<String> rows(ResultSet result, int... columns) throws SQLException {
    List<String> rows = new ArrayList<>();
    try (result) {
      while (result.next()) {
        StringJoiner row = new StringJoiner(" ");
        for (int column : columns) {
          row.add(result.getString(column));
        }
        rows.add(row.toString());
      }
    }
    return rows;
  }
}
