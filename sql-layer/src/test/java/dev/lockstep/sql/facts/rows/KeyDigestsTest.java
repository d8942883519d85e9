package dev.lockstep.sql.facts.rows;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Test;

final class KeyDigestsTest {
  /** Log entries hold these digests, so every version must compute the same ones. */
  @Test
  void digestsAreThoseOfFormat3() throws SQLException {
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite::memory:");
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE t (id INTEGER PRIMARY KEY, v)");
      statement.execute("CREATE TABLE [Ä'B] (g AS (v), v, ID INTEGER PRIMARY KEY)");
      statement.execute("CREATE TABLE indexed_key (id INT PRIMARY KEY)");
      statement.execute("CREATE TABLE no_rowid (id INTEGER PRIMARY KEY) WITHOUT ROWID");
      statement.execute("CREATE TABLE replacing (id INTEGER PRIMARY KEY ON CONFLICT REPLACE)");

      // CRC-32C of 't'0'id' and of 'Ä''b'1'id', each with the lowest bit set.
      assertThat(KeyDigests.ofAllTables(connection))
          .containsExactlyInAnyOrder(0xdd6482db, 0x530e0cbb);
    }
  }
}
