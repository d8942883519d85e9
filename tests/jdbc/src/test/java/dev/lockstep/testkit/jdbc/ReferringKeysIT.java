package dev.lockstep.testkit.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.testkit.junit.LockstepExtension;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In the standard mode, NULL draws no number into a primary key that refers to another table. */
@Tag("slow")
final class ReferringKeysIT {
  private static final String PAYOUT =
      "CREATE TABLE payout (id INTEGER PRIMARY KEY REFERENCES vendor, iban TEXT)";

  @RegisterExtension
  static final LockstepExtension NODE = LockstepExtension.oneNode().keepingData();

  private Connection connection;

  @BeforeEach
  void createVendors() throws SQLException {
    connection = DriverManager.getConnection(NODE.jdbcUrl());
    execute(
        """
        DROP TABLE IF EXISTS payout;
        DROP TABLE IF EXISTS vendor;
        CREATE TABLE vendor (id INTEGER PRIMARY KEY, name TEXT);
        INSERT INTO vendor VALUES (NULL, 'north'), (NULL, 'south')
        """);
  }

  @AfterEach
  void close() throws SQLException {
    connection.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        PAYOUT,
        "CREATE TABLE payout (id INTEGER, iban TEXT, PRIMARY KEY (id), FOREIGN KEY (id) REFERENCES"
            + " vendor)",
        "CREATE TABLE payout (id INTEGER PRIMARY KEY, iban TEXT); ALTER TABLE payout ADD FOREIGN"
            + " KEY (id) REFERENCES vendor",
        "CREATE TABLE payout (id INTEGER NOT NULL REFERENCES vendor, iban TEXT); ALTER TABLE payout"
            + " ADD PRIMARY KEY (id)"
      })
  void missingKeyIsRefused(String definition) throws SQLException {
    execute(definition);
    for (String rows :
        List.of(
            "VALUES (NULL, 'x')",
            "VALUES (DEFAULT, 'x')",
            "VALUES (2, 'x'), ((SELECT id FROM vendor WHERE name = 'west'), 'y')",
            "SELECT nullif(id, 1), name FROM vendor ORDER BY name",
            "(iban) VALUES ('x') ON CONFLICT DO NOTHING RETURNING id",
            "(iban) SELECT name FROM vendor",
            "DEFAULT VALUES")) {
      assertRefused("INSERT INTO payout " + rows);
    }
    assertThatThrownBy(() -> insert(connection, null))
        .hasFieldOrPropertyWithValue("SQLState", "23502");

    execute("INSERT INTO payout (iban) SELECT name FROM vendor WHERE id > 2");
    insert(connection, 2);
    assertThat(keys()).containsExactly(2);
  }

  @Test
  void beforeTriggerMaySupplyTheKey() throws SQLException {
    execute(PAYOUT);
    execute(
        """
        CREATE FUNCTION find_vendor() RETURNS trigger LANGUAGE plpgsql AS
        'BEGIN NEW.id := (SELECT id FROM vendor WHERE name = NEW.iban); RETURN NEW; END'
        """);
    execute(
        "CREATE TRIGGER found BEFORE INSERT ON payout FOR EACH ROW EXECUTE FUNCTION find_vendor()");

    assertRefused("INSERT INTO payout (iban) VALUES ('west')");
    assertRefused("INSERT INTO payout (iban) SELECT 'west' FROM vendor");
    execute("INSERT INTO payout (iban) VALUES ('south')");

    assertThat(keys()).containsExactly(2);
  }

  @Test
  void triggersInsertIsRefusedToo() throws SQLException {
    execute(PAYOUT);
    execute(
        "CREATE TRIGGER paid AFTER INSERT ON vendor BEGIN INSERT INTO payout (iban) VALUES"
            + " (NEW.name); END");

    assertRefused("INSERT INTO vendor (name) VALUES ('west')");
  }

  @Test
  void serialKeyIsStillNumbered() throws SQLException {
    execute("CREATE TABLE payout (id SERIAL PRIMARY KEY REFERENCES vendor, iban TEXT)");
    execute("INSERT INTO payout (iban) VALUES ('x')");

    assertThat(keys()).containsExactly(1);
  }

  @Test
  void insertsOfDifferentKeysDoNotConflict() throws SQLException {
    execute(PAYOUT);
    try (Connection other = DriverManager.getConnection(NODE.jdbcUrl())) {
      connection.setAutoCommit(false);
      other.setAutoCommit(false);
      insert(connection, 1);
      execute("SELECT * FROM payout WHERE id = 1 FOR UPDATE");
      insert(other, 2);
      other.commit();
      connection.commit();
    }
    assertThat(keys()).containsExactly(1, 2);
  }

  private static void insert(Connection through, Integer key) throws SQLException {
    try (PreparedStatement insert = through.prepareStatement("INSERT INTO payout VALUES (?, ?)")) {
      insert.setObject(1, key);
      insert.setString(2, "x");
      insert.executeUpdate();
    }
  }

  private void assertRefused(String sql) {
    assertThatThrownBy(() -> execute(sql), sql)
        .hasFieldOrPropertyWithValue("SQLState", "23502")
        .hasMessageContaining("payout.id");
  }

  private List<Integer> keys() throws SQLException {
    List<Integer> keys = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SELECT id FROM payout ORDER BY id")) {
      while (rows.next()) {
        keys.add(rows.getInt(1));
      }
    }
    return keys;
  }

  private void execute(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }
}
