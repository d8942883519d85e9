package dev.lockstep.testkit.dialect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the scripts cannot ask PostgreSQL: the two forms of an OID, and numbers that last. */
final class CatalogOidsIT {
  private static LocalCluster cluster;

  @BeforeAll
  static void startNode(@TempDir Path data) throws Exception {
    cluster = LocalCluster.start(data, 1);
    try (Connection connection = open()) {
      run(connection, "CREATE TABLE item (id int PRIMARY KEY, name varchar(5))");
      run(connection, "CREATE VIEW names AS SELECT name FROM item");
    }
  }

  @AfterAll
  static void stopNode() {
    cluster.close();
  }

  @Test
  void columnsShowNumbers() throws SQLException {
    try (Connection connection = open()) {
      assertThat(
              values(
                  connection,
                  "SELECT atttypid, relnamespace, attrelid::regclass FROM pg_attribute JOIN"
                      + " pg_class c ON c.oid = attrelid WHERE relname = 'item' AND attnum = 2"))
          .containsExactly(1043L, 2200L, "item");
      assertThat(
              values(connection, "SELECT oid FROM pg_type, lockstep.nodes WHERE typname = 'text'"))
          .containsExactly(25L);
    }
  }

  @Test
  void clientCanPassNamesAndNumbers() throws SQLException {
    try (Connection connection = open()) {
      Number number = (Number) values(connection, "SELECT 'names'::regclass::bigint").get(0);
      for (Object view : List.of("names", number.longValue())) {
        assertThat(values(connection, "SELECT attname FROM pg_attribute WHERE attrelid = ?", view))
            .containsExactly("name");
        assertThat(values(connection, "SELECT pg_get_viewdef(?)", view))
            .containsExactly(" SELECT name FROM item;");
      }
      assertThat(
              values(
                  connection,
                  "SELECT attname FROM pg_attribute JOIN pg_class c ON c.oid = attrelid WHERE"
                      + " attrelid IN ('item', 'nothing') AND atttypid <> 'integer'"
                      + " AND relnamespace = 'public' AND c.oid >= 16384"))
          .containsExactly("name");
    }
  }

  @Test
  void partsOfATableKeepTheirNumbersThroughAlterations() throws SQLException {
    String numbers =
        """
        SELECT c.oid, reltype, k.oid, conindid, d.oid, s.objid FROM pg_class c
        JOIN pg_constraint k ON conrelid = c.oid AND contype = 'u'
        JOIN pg_attrdef d ON adrelid = c.oid AND adnum = 2
        JOIN pg_depend s ON refobjid = c.oid WHERE relname = ?\
        """;
    try (Connection connection = open()) {
      run(
          connection,
          "CREATE TABLE draft (id serial PRIMARY KEY, qty int DEFAULT 1 CHECK (qty > 0), code text"
              + " UNIQUE)");
      List<Object> before = values(connection, numbers, "draft");

      run(connection, "ALTER TABLE draft DROP CONSTRAINT draft_qty_check");
      run(connection, "ALTER TABLE draft ALTER qty TYPE bigint");
      run(connection, "ALTER TABLE draft RENAME code TO label");
      run(connection, "ALTER TABLE draft RENAME TO final");

      assertThat(before).hasSize(6).doesNotHaveDuplicates();
      assertThat(values(connection, numbers, "final")).isEqualTo(before);
    }
  }

  private static Connection open() throws SQLException {
    return DriverManager.getConnection(cluster.jdbcUrl() + "?failoverTimeout=5m");
  }

  private static void run(Connection connection, String sql) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      statement.execute();
    }
  }

  /** Returns the values of all rows. */
  private static List<Object> values(Connection connection, String query, Object... parameters)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(query)) {
      for (int i = 0; i < parameters.length; i++) {
        statement.setObject(i + 1, parameters[i]);
      }
      List<Object> values = new ArrayList<>();
      try (ResultSet rows = statement.executeQuery()) {
        while (rows.next()) {
          for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
            values.add(rows.getObject(i));
          }
        }
      }
      return values;
    }
  }
}
