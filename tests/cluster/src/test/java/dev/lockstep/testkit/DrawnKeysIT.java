package dev.lockstep.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Open transactions with generated keys, as one thread of an application can have them. */
@Timeout(600)
@Tag("slow")
final class DrawnKeysIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  private static final List<String> WRITES =
      List.of(
          "REPLACE INTO sale (buyer) VALUES ('a'), ('b')",
          "INSERT INTO sale (buyer) VALUES ('a'), ('c') ON CONFLICT (buyer) DO NOTHING RETURNING"
              + " id",
          "REPLACE INTO sale SELECT NULL, 'd' || buyer FROM line ORDER BY sale DESC",
          "WITH RECURSIVE i(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM i WHERE n < 2) INSERT INTO"
              + " sale (buyer) SELECT 'e' || n FROM i",
          "REPLACE INTO sale (buyer) VALUES ('f'); REPLACE INTO sale (buyer) SELECT 'g' ||"
              + " min(buyer) FROM line",
          "REPLACE INTO sale (buyer) VALUES ('h')" + ", ('h')".repeat(2_000));

  @TempDir Path directory;

  @Test
  void keysDifferAndAreKeptInAnyOrderOfCommitsAndAtTheNextLeader() throws Exception {
    try (LocalCluster cluster = LocalCluster.startInSqliteMode(directory, 3)) {
      cluster.awaitLeader(PATIENCE);
      try (Connection first = DriverManager.getConnection(cluster.jdbcUrl());
          Connection second = DriverManager.getConnection(cluster.jdbcUrl());
          Connection single = DriverManager.getConnection(cluster.jdbcUrl());
          Statement statement = single.createStatement()) {
        statement.execute("CREATE TABLE sale (id INTEGER PRIMARY KEY AUTOINCREMENT, buyer TEXT)");
        statement.execute("CREATE TABLE line (sale INTEGER REFERENCES sale, buyer TEXT)");
        first.setAutoCommit(false);
        second.setAutoCommit(false);
        assertThat(order(first, "nobody")).isEqualTo(1);
        first.rollback();

        assertThat(order(first, "a")).as("alone, it gets what SQLite gives").isEqualTo(1);
        assertThat(order(second, "b")).isEqualTo(2);
        assertThat(order(single, "c")).isEqualTo(3);
        second.commit();
        assertThat(order(second, "d")).isEqualTo(4);
        cluster.kill(cluster.awaitLeader(PATIENCE));
        second.commit();
        first.commit();

        try (ResultSet rows =
            statement.executeQuery(
                "SELECT group_concat(id || buyer, ' ' ORDER BY id)"
                    + " FROM sale JOIN line USING (buyer) WHERE line.sale = id")) {
          rows.next();
          assertThat(rows.getString(1)).isEqualTo("1a 2b 3c 4d");
        }
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void replaceWithABoundNullPassesTheKeysOfOpenTransactions(boolean standard) throws Exception {
    try (LocalCluster cluster =
        LocalCluster.start(directory, 1, node -> node.withStandardMode(standard))) {
      cluster.awaitLeader(PATIENCE);
      try (Connection first = DriverManager.getConnection(cluster.jdbcUrl());
          Connection single = DriverManager.getConnection(cluster.jdbcUrl());
          Statement statement = single.createStatement()) {
        statement.execute("CREATE TABLE sale (id INTEGER PRIMARY KEY, buyer TEXT)");
        statement.execute("CREATE TABLE line (sale INTEGER, buyer TEXT)");
        first.setAutoCommit(false);

        assertThat(order(first, "a")).isEqualTo(1);
        replace(single, null, "b");
        replace(single, 7L, "c");
        first.commit();
        try (ResultSet rows =
            statement.executeQuery("SELECT group_concat(id || buyer, ' ' ORDER BY id) FROM sale")) {
          rows.next();
          assertThat(rows.getString(1)).isEqualTo("1a 2b 7c");
        }
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void writesOfSeveralRowsPassTheKeysOfOpenTransactions(boolean standard) throws Exception {
    try (LocalCluster cluster =
        LocalCluster.start(directory, 1, node -> node.withStandardMode(standard))) {
      cluster.awaitLeader(PATIENCE);
      try (Connection first = DriverManager.getConnection(cluster.jdbcUrl());
          Connection single = DriverManager.getConnection(cluster.jdbcUrl());
          Statement statement = single.createStatement();
          PreparedStatement batch = single.prepareStatement("REPLACE INTO sale VALUES (?, ?)")) {
        statement.execute("CREATE TABLE sale (id INTEGER PRIMARY KEY, buyer TEXT UNIQUE)");
        statement.execute("CREATE TABLE line (sale INTEGER, buyer TEXT)");
        first.setAutoCommit(false);

        for (int i = 0; i < WRITES.size(); i++) {
          order(first, "" + i);
          statement.execute(WRITES.get(i));
          assertThatCode(first::commit).as(WRITES.get(i)).doesNotThrowAnyException();
        }
        order(first, "last");
        for (int i = 0; i < 1_500; i++) {
          batch.setObject(1, i % 2 == 0 ? 0 : null);
          batch.setString(2, i % 2 == 0 ? "given" : "generated");
          batch.addBatch();
        }
        batch.executeBatch();
        first.commit();

        try (ResultSet rows =
            statement.executeQuery("SELECT group_concat(buyer, ' ' ORDER BY id) FROM sale")) {
          rows.next();
          assertThat(rows.getString(1))
              .isEqualTo("given 0 a b 1 c 2 d1 d0 3 e1 e2 4 f g0 5 h last generated");
        }
      }
    }
  }

  private static void replace(Connection connection, Long id, String buyer) throws SQLException {
    try (PreparedStatement sale = connection.prepareStatement("REPLACE INTO sale VALUES (?, ?)")) {
      sale.setObject(1, id);
      sale.setString(2, buyer);
      sale.executeUpdate();
    }
  }

  private static long order(Connection connection, String buyer) throws SQLException {
    try (PreparedStatement sale =
            connection.prepareStatement(
                "INSERT INTO sale (buyer) VALUES (?)", Statement.RETURN_GENERATED_KEYS);
        PreparedStatement line = connection.prepareStatement("INSERT INTO line VALUES (?, ?)")) {
      sale.setString(1, buyer);
      sale.executeUpdate();
      try (ResultSet key = sale.getGeneratedKeys()) {
        key.next();
        line.setLong(1, key.getLong(1));
        line.setString(2, buyer);
        line.executeUpdate();
        return key.getLong(1);
      }
    }
  }

  @Test
  void insertWithACommonTableExpressionDrawsItsKey() throws Exception {
    try (LocalCluster cluster = LocalCluster.start(directory, 1)) {
      cluster.awaitLeader(PATIENCE);
      try (Connection first = DriverManager.getConnection(cluster.jdbcUrl());
          Connection single = DriverManager.getConnection(cluster.jdbcUrl());
          Statement statement = first.createStatement()) {
        statement.execute("CREATE TABLE sale (id INTEGER PRIMARY KEY, buyer TEXT)");
        statement.execute("CREATE TABLE line (sale INTEGER, buyer TEXT)");
        first.setAutoCommit(false);
        statement.execute(
            "WITH b AS (SELECT 'a') INSERT INTO sale (buyer) VALUES ((SELECT * FROM b)) RETURNING"
                + " id");

        assertThat(order(single, "b")).isEqualTo(2);
        first.commit();
      }
    }
  }

  @Test
  void insertWhoseKeyWasAskedForDrawsItFromThenOn() throws Exception {
    try (LocalCluster cluster = LocalCluster.start(directory, 1)) {
      cluster.awaitLeader(PATIENCE);
      try (Connection first = DriverManager.getConnection(cluster.jdbcUrl());
          Connection second = DriverManager.getConnection(cluster.jdbcUrl());
          Statement statement = first.createStatement()) {
        statement.execute("CREATE TABLE sale (id INTEGER PRIMARY KEY, buyer TEXT)");
        first.setAutoCommit(false);
        second.setAutoCommit(false);
        assertThat(insertAndAsk(first)).isEqualTo(1);
        first.commit();

        assertThat(insertAndAsk(first)).isEqualTo(2);
        assertThat(insertAndAsk(second)).isEqualTo(3);
        second.commit();
        first.commit();
      }
    }
  }

  private static long insertAndAsk(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute("INSERT INTO sale (buyer) VALUES ('a')");
      try (ResultSet row =
          statement.executeQuery("SELECT id FROM sale WHERE rowid = last_insert_rowid()")) {
        row.next();
        return row.getLong(1);
      }
    }
  }
}
