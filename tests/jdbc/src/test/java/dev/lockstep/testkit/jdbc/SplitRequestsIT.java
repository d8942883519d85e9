package dev.lockstep.testkit.jdbc;

import static dev.lockstep.testkit.jdbc.Clients.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.testkit.LocalCluster;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A call that the driver turns into several requests behaves like a single one. */
@Tag("slow")
final class SplitRequestsIT {
  private LocalCluster cluster;
  private Clients clients;

  @BeforeEach
  void start(@TempDir Path directory) throws Exception {
    cluster = LocalCluster.startInSqliteMode(directory, 1);
    cluster.awaitLeader(Duration.ofMinutes(5));
    clients = new Clients(cluster);
    clients.autocommit("CREATE TABLE t (id INTEGER PRIMARY KEY); INSERT INTO t VALUES (1)");
  }

  @AfterEach
  void stop() throws SQLException {
    clients.close();
    cluster.close();
  }

  @Test
  void failedTextCommitsNothingFromBeforeItsPragma() throws SQLException {
    Connection connection = clients.begin();

    assertThatThrownBy(() ->
            run(
                connection,
                "INSERT INTO t VALUES (2); PRAGMA foreign_keys = OFF; INSERT INTO t VALUES"
                    + " (1)"))
        .hasFieldOrPropertyWithValue("SQLState", "23505");

    assertThatThrownBy(connection::commit).hasFieldOrPropertyWithValue("SQLState", "25P02");
    assertThat(clients.autocommit("SELECT id FROM t")).containsExactly("1");
  }

  @Test
  void rollbackFreesRowsAfterForeignKeysWereSwitchedOff() throws SQLException {
    Connection connection = clients.begin();
    run(connection, "SELECT id FROM t FOR UPDATE");
    run(connection, "PRAGMA foreign_keys = OFF");

    connection.rollback();

    assertThat(run(clients.begin(), "SELECT id FROM t FOR UPDATE NOWAIT")).containsExactly("1");
  }

  @Test
  void decimalIsCheckedAgainstTheCurrentColumn() throws SQLException {
    Connection connection = clients.begin();
    run(connection, "CREATE TABLE d (v TEXT)");
    PreparedStatement insert = connection.prepareStatement("INSERT INTO d VALUES (?)");
    insert.setBigDecimal(1, new BigDecimal("12345678901234567890.123"));
    insert.addBatch();
    insert.executeBatch();
    run(connection, "DROP TABLE d; CREATE TABLE d (v DECIMAL(30,3))");

    assertThatThrownBy(insert::executeUpdate).hasFieldOrPropertyWithValue("SQLState", "22003");
  }
}
