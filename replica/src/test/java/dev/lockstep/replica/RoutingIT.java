package dev.lockstep.replica;

import static dev.lockstep.replica.Replicas.connect;
import static dev.lockstep.replica.Replicas.execute;
import static dev.lockstep.replica.Replicas.localRows;
import static dev.lockstep.replica.Replicas.remoteRows;
import static dev.lockstep.replica.Replicas.rows;
import static dev.lockstep.replica.Replicas.status;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.jdbc.spi.RemoteReason;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which reads the replica answers, and how read-only transactions move to a node. */
final class RoutingIT extends ShopFixture {
  @Test
  void nodeAnswersWhatDependsOnMoreThanTheCopiedRows() throws SQLException {
    try (Connection replica = readyReplica()) {
      for (String sql :
          List.of(
              "SELECT 1",
              "SELECT 'product'",
              "SELECT * FROM orders",
              "SELECT * FROM product JOIN orders USING (id)",
              "SELECT rowid FROM price",
              "SELECT \"_ROWID_\" FROM price",
              "SELECT random() FROM product",
              "SELECT current_timestamp FROM product",
              "SELECT datetime('now', 'localtime') FROM product",
              "SELECT last_insert_rowid() FROM product",
              "SELECT sqlite_version() FROM product",
              "SELECT * FROM product, sqlite_schema",
              "SELECT * FROM product, lockstep.nodes",
              "SELECT * FROM pragma_table_info('product')",
              "SELECT * FROM product FOR UPDATE",
              "SELECT * FROM product WAIT 1 SECONDS")) {
        assertThat(remoteRows(replica, RemoteReason.UNSUPPORTED, sql)).isNotEmpty();
      }
    }
  }

  @Test
  void nodeAnswersATextOfSeveralStatementsWithParameters() throws SQLException {
    String query = "SELECT count(*) FROM product WHERE id = ?;";
    try (Connection replica = readyReplica();
        PreparedStatement both = replica.prepareStatement(query + query)) {
      both.setInt(1, 1);
      both.setInt(2, 2);

      assertThat(both.execute()).isTrue();
      assertThat(both.getMoreResults()).isTrue();
    }
  }

  @Test
  void expressionsSideBySideDoNotCountAsDeep() throws SQLException {
    try (Connection replica = readyReplica()) {
      String byKeys = "SELECT id FROM product WHERE id = 1" + " OR (id = 0 AND id > 9)".repeat(110);
      assertThat(localRows(replica, byKeys)).containsExactly("1");
      // SQLite substitutes the alias, which doubles the depth.
      String deepest =
          "SELECT (id%1$s) AS x FROM product WHERE (x%1$s) = 1".formatted("*1".repeat(495));
      assertThat(rows(replica, deepest)).containsExactly("1");
    }
  }

  @Test
  void errorsComeFromANodeAndLeaveTheCopyAlone() throws SQLException {
    try (Connection replica = readyReplica("readOnly", "true")) {
      assertThatThrownBy(() -> rows(replica, "SELECT nam FROM product"))
          .hasFieldOrPropertyWithValue("SQLState", "42703");
      assertThatThrownBy(() -> rows(replica, "SELECT json(name) FROM product"))
          .hasMessageContaining("malformed JSON");
      assertThatThrownBy(() -> rows(replica, "SELECT ? FROM product"))
          .hasMessageContaining("1 parameters");
      assertThatThrownBy(() -> execute(replica, "WITH t AS (SELECT 1) DELETE FROM product"))
          .hasFieldOrPropertyWithValue("SQLState", "25006");
      assertThatThrownBy(() -> replica.createStatement().executeUpdate(NAMES))
          .hasMessageContaining("none was expected");

      assertThat(localRows(replica, NAMES)).containsExactly("tea", "toast");
      assertThat(status(replica).copies()).isEqualTo(1);
    }
  }

  @Test
  void nodeAnswersLargeAndEndlessQueries() throws SQLException {
    addProducts(3_000);
    try (Connection replica = readyReplica();
        Statement endless = replica.createStatement()) {
      assertThat(remoteRows(replica, RemoteReason.LIMIT, NAMES)).hasSize(3_000);

      endless.setQueryTimeout(1);
      assertThatThrownBy(() ->
              endless.execute("SELECT count(*) FROM product a, product b, product c, product d"))
          .hasFieldOrPropertyWithValue("SQLState", "57014");
      assertThat(localRows(replica, "SELECT max(id) FROM product")).containsExactly("3000");
    }
  }

  @Test
  void nodeAnswersLinearizableReadsAndTransactionsThatMayWrite() throws SQLException {
    try (Connection replica = readyReplica();
        Connection strict = connect(replicaUrl, "readConsistency", "linearizable")) {
      assertThat(remoteRows(strict, RemoteReason.LINEARIZABLE, NAMES)).hasSize(2);
      replica.setAutoCommit(false);
      assertThat(remoteRows(replica, RemoteReason.TRANSACTION, NAMES)).hasSize(2);
    }
  }

  @Test
  void sessionReadsItsOwnWrites() throws SQLException {
    try (Connection replica = readyReplica("readConsistency", "session")) {
      for (int cents = 0; cents < 20; cents++) {
        execute(replica, "UPDATE price SET cents = " + cents);
        assertThat(localRows(replica, "SELECT cents FROM price")).containsExactly("" + cents);
      }
    }
  }

  @Test
  void readOnlyTransactionKeepsItsSnapshot() throws SQLException {
    try (Connection replica = readyReplica();
        Connection transaction = beginLocally()) {
      execute(node, "UPDATE price SET cents = 200");
      assertThat(localRows(replica, "SELECT cents FROM price")).containsExactly("200");

      assertThat(rows(transaction, "SELECT cents FROM price")).containsExactly("100");
      transaction.commit();
      assertThat(rows(transaction, "SELECT cents FROM price")).containsExactly("200");
    }
  }

  @Test
  void transactionMovesToANodeIfItsRowsAreUnchanged() throws SQLException {
    try (Connection transaction = beginLocally()) {
      execute(node, "UPDATE price SET cents = 200");

      assertThat(rows(transaction, "SELECT note FROM orders")).containsExactly("confidential");
      execute(node, "DELETE FROM product");
      assertThat(rows(transaction, NAMES)).containsExactly("tea", "toast");
      transaction.commit();
    }
  }

  @Test
  void transactionWhoseRowsHaveChangedFailsAndIsRepeatedAtANode() throws SQLException {
    try (Connection transaction = beginLocally()) {
      execute(node, "UPDATE product SET name = 'roast' WHERE id = 2");

      assertThatThrownBy(() -> rows(transaction, "SELECT note FROM orders"))
          .hasFieldOrPropertyWithValue("SQLState", "40001");
      transaction.rollback();
      assertThat(remoteRows(transaction, RemoteReason.TRANSACTION, NAMES))
          .containsExactly("tea", "roast");
    }
  }

  @Test
  void oneMoveSendsOnlyTheNextTransactionToANode() throws SQLException {
    try (Connection transaction = beginLocally()) {
      rows(transaction, "SELECT note FROM orders");
      transaction.commit();
      long before = status(transaction).remoteReads().get(RemoteReason.TRANSACTION);
      for (int i = 0; i < 10; i++) {
        rows(transaction, NAMES);
        transaction.commit();
      }
      assertThat(status(transaction).remoteReads())
          .containsEntry(RemoteReason.TRANSACTION, before + 1);
    }
  }

  @Test
  void transactionMovesDespiteAnotherChoiceOfRowsIfNothingWasWritten() throws SQLException {
    // The replica numbers its rows anew, so it keeps these two in their old order.
    String any = "SELECT code FROM price NOT INDEXED LIMIT 1";
    execute(node, "INSERT INTO price VALUES ('retail', 100)");
    try (Connection replica = readyReplica("readOnly", "true", "isolation", "serializable")) {
      execute(node, "UPDATE price SET rowid = 9 WHERE code = 'wholesale'");
      assertThat(localRows(replica, any)).isNotEqualTo(rows(node, any));
      replica.setAutoCommit(false);
      Replicas.locally(
          replica,
          () -> {
            replica.rollback();
            return rows(replica, any);
          });

      assertThat(rows(replica, "SELECT note FROM orders")).containsExactly("confidential");
    }
  }

  @Test
  void tableWithoutAKeyIsCopiedWithItsDuplicates() throws SQLException {
    String all = "SELECT * FROM price ORDER BY 1, 2";
    // "Aa" and "BB" have the same hash.
    execute(
        node,
        "DROP TABLE price",
        "CREATE TABLE price (code TEXT, cents INTEGER)",
        "INSERT INTO price VALUES ('Aa', NULL), ('BB', NULL), ('BB', NULL)");
    try (Connection replica = readyReplica()) {
      for (String write :
          List.of(
              "UPDATE price SET cents = 1 WHERE rowid = 3",
              "INSERT INTO price SELECT * FROM price",
              "DELETE FROM price WHERE code = 'BB'",
              "UPDATE price SET cents = 2")) {
        execute(node, write);
        assertThat(localRows(replica, all)).isEqualTo(rows(node, all));
      }
      assertThat(status(replica).copies()).isEqualTo(1);
    }
  }

  /**
   * Returns a connection whose read-only, serializable transaction has read the names from the
   * replica.
   */
  private Connection beginLocally() throws SQLException {
    Connection connection =
        readyReplica("readOnly", "true", "defaultRowFetchSize", "1", "isolation", "serializable");
    connection.setAutoCommit(false);
    Replicas.locally(
        connection,
        () -> {
          connection.rollback();
          return rows(connection, NAMES);
        });
    return connection;
  }

  @Test
  void connectionsShareOneReplicaUntilTheLastIsClosed() throws SQLException {
    assertThat(ReplicaStatus.of(node)).isEmpty();
    try (Connection first = readyReplica()) {
      readyReplica().close();
      assertThat(localRows(first, NAMES)).hasSize(2);
      assertThat(status(first).localReads()).isEqualTo(3);
    }
    assertThat(ReplicaStatus.all()).extracting(ReplicaStatus::directory).doesNotContain(directory);
  }

  @Test
  void replicaOutlivesItsConnectionsForTheIdleTimeout() throws SQLException {
    readyReplica("replicaIdleTimeout", "20m").close();
    execute(node, "DELETE FROM product WHERE id = 1");

    try (Connection later = connect(replicaUrl)) {
      assertThat(localRows(later, NAMES)).containsExactly("toast");
      assertThat(status(later).localReads()).isEqualTo(2);
    }
  }

  @Test
  void replicaNeedsBothProperties() {
    for (String omitted : List.of("replica", "replicaFeed")) {
      assertThatThrownBy(() -> connect(replicaUrl, omitted, ""))
          .hasFieldOrPropertyWithValue("SQLState", "22023")
          .hasMessageContaining("both properties");
    }
  }
}
