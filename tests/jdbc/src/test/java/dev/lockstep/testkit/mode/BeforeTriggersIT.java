package dev.lockstep.testkit.mode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.LocalCluster;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Folded triggers and functions with parameters, batches, keys, feeds and transactions. */
@Tag("slow")
final class BeforeTriggersIT {
  private static final String SCHEMA =
      """
      CREATE TABLE item (id bigserial PRIMARY KEY, name text NOT NULL, price numeric(8,2),
        version int, updated_at timestamptz, parent bigint REFERENCES item ON DELETE SET NULL);
      CREATE INDEX ON item (parent);
      CREATE FUNCTION touch() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
        IF NEW.price < 0 THEN RAISE '% costs %', NEW.name, NEW.price USING HINT = 'Pay'; END IF;
        NEW.name := upper(NEW.name);
        NEW.version := coalesce(OLD.version, 0) + 1;
        NEW.updated_at := now();
        RETURN NEW;
      END $$;
      CREATE TRIGGER touch BEFORE INSERT OR UPDATE ON item FOR EACH ROW EXECUTE FUNCTION touch();
      INSERT INTO item (name, parent) VALUES ('a', NULL), ('b', 1)
      """;

  private static final String ITEMS = "SELECT name, version, parent FROM item ORDER BY id";

  private static LocalCluster node;
  private TypedSession session;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    node = LocalCluster.start(directory, 1);
  }

  @AfterAll
  static void stop() throws Exception {
    node.close();
  }

  @BeforeEach
  void createSchema() throws SQLException {
    session = open();
    session.run(SCHEMA);
  }

  @AfterEach
  void dropSchema() throws SQLException {
    session.close();
    try (TypedSession last = open()) {
      last.run("DROP TABLE item; DROP FUNCTION touch");
      assertThat(last.run("SELECT name FROM sqlite_schema WHERE type = 'trigger'")).isEmpty();
    }
  }

  private static TypedSession open() throws SQLException {
    return TypedSession.open(node.jdbcUrl());
  }

  @Test
  void batchReturnsKeysAndChangedValuesAndKeepsReplacedParameters() throws SQLException {
    for (boolean autoCommit : List.of(true, false)) {
      session.connection().setAutoCommit(autoCommit);
      try (PreparedStatement insert =
          session
              .connection()
              .prepareStatement(
                  "INSERT INTO item (name, updated_at) VALUES (?, ?)",
                  new String[] {"id", "name"})) {
        for (String name : List.of("x", "y")) {
          insert.setString(1, name);
          insert.setTimestamp(2, new Timestamp(0));
          insert.addBatch();
        }
        assertThat(insert.executeBatch()).containsExactly(1, 1);
        ResultSet keys = insert.getGeneratedKeys();
        for (String name : List.of("X", "Y")) {
          assertThat(keys.next()).isTrue();
          assertThat(keys.getString(2)).isEqualTo(name);
          assertThat(
                  session.run(
                      "SELECT name FROM item WHERE id = ? AND updated_at > '2020-01-01'",
                      keys.getLong(1)))
              .containsExactly(name);
        }
      }
    }
    session.connection().commit();
  }

  @Test
  void transactionsOnOtherRowsDoNotConflict() throws SQLException {
    session.run("INSERT INTO item (name, parent) VALUES ('c', NULL), ('d', 3)");
    try (TypedSession other = open()) {
      int id = 1;
      for (TypedSession each : List.of(session, other)) {
        each.connection().setAutoCommit(false);
        each.run("UPDATE item SET name = ?, updated_at = ? WHERE id = ?", "u", null, id + 1);
        each.run("INSERT INTO item (name) VALUES (?) RETURNING id", "new");
        each.run("DELETE FROM item WHERE id = ?", id);
        id += 2;
      }
      other.connection().commit();
      session.connection().commit();
    }
    assertThat(session.run(ITEMS))
        .containsExactly("U 3 null", "U 3 null", "NEW 1 null", "NEW 1 null");
  }

  @Test
  void triggerSeesTheKeysOfATransaction() throws SQLException {
    session.run(
        "CREATE OR REPLACE FUNCTION touch() RETURNS trigger LANGUAGE plpgsql"
            + " AS 'BEGIN NEW.name := NEW.name || NEW.id; RETURN NEW; END'");
    session.connection().setAutoCommit(false);
    assertThat(session.run("INSERT INTO item (name) VALUES (?) RETURNING id, name", "x"))
        .containsExactly("3 x3");
    session.run("DELETE FROM item WHERE id <= 3");
    session.run("INSERT INTO item (id, name) VALUES (?, ?)", null, "y");
    session.run("INSERT INTO item (name) VALUES ('z'), ('z')");
    session.connection().commit();

    assertThat(session.run("SELECT id, name FROM item ORDER BY id"))
        .containsExactly("4 y4", "5 z5", "6 z6");
  }

  @Test
  void keysFromASequenceDoNotConflict() throws SQLException {
    session.run(
        """
        CREATE SEQUENCE numbers;
        CREATE TABLE ticket (id bigint PRIMARY KEY DEFAULT nextval('numbers'), code text);
        CREATE FUNCTION coded() RETURNS trigger LANGUAGE plpgsql
          AS 'BEGIN NEW.code := NEW.code || NEW.id; RETURN NEW; END';
        CREATE TRIGGER coded BEFORE INSERT ON ticket FOR EACH ROW EXECUTE FUNCTION coded()\
        """);
    try (TypedSession other = open()) {
      for (TypedSession each : List.of(session, other)) {
        each.connection().setAutoCommit(false);
        each.run("INSERT INTO ticket (code) VALUES (?) RETURNING *", "T");
      }
      other.connection().commit();
      session.connection().commit();
    }

    assertThat(session.run("SELECT id FROM ticket WHERE code = 'T' || id")).hasSize(2);
  }

  @Test
  void feedHasOneChangeForEachRowWithItsFinalValues() throws SQLException {
    session.run("CREATE FEED changes ON item KEEP 1 DAYS");
    session.run("INSERT INTO item (name) VALUES ('c')");
    session.run("UPDATE item SET name = 'd' WHERE id = 3");
    session.run("DELETE FROM item WHERE id = 1");

    assertThat(
            session.run(
                "SELECT op, new_row ->> 'name', new_row ->> 'version' FROM changes ORDER BY"
                    + " position"))
        .containsExactly(
            "start null null", "insert C 1", "update D 2", "update B 2", "delete null null");
    session.run("DROP FEED changes");
  }

  @Test
  void errorHasTheConvertedValuesAndThePlace() throws SQLException {
    session
        .assertRefused("P0001", "UPDATE item SET price = ? WHERE id = 1", new BigDecimal("-1.499"))
        .hasMessageContaining("A costs -1.50\n  Hint: Pay\n  Where: touch line 2");
  }

  @Test
  void disabledForeignKeysHaveNoActions() throws SQLException {
    session.run("PRAGMA foreign_keys = OFF");
    session.run("DELETE FROM item WHERE id = 1");

    assertThat(session.run(ITEMS)).containsExactly("B 1 1");
  }

  @Test
  void statementsOfRoutinesFireTriggers() throws SQLException {
    session.run(
        """
        DO $$ DECLARE s text := 'x'; BEGIN
          INSERT INTO item (name) VALUES (s) RETURNING name INTO s;
          BEGIN UPDATE item SET price = -1;
          EXCEPTION WHEN raise_exception THEN UPDATE item SET name = s || 'y' WHERE id = 2; END;
          DELETE FROM item WHERE id = 1;
        END $$\
        """);

    assertThat(session.run(ITEMS)).containsExactly("XY 3 null", "X 1 null");
  }

  @Test
  void transactionSeesItsOwnChangeOfATrigger() throws SQLException {
    session.connection().setAutoCommit(false);
    session.run("ALTER TABLE item DISABLE TRIGGER touch");
    session.run("DELETE FROM item WHERE id = 1");
    assertThat(session.run(ITEMS)).containsExactly("B 1 null");
    session.connection().rollback();

    session.run("DELETE FROM item WHERE id = 1");
    assertThat(session.run(ITEMS)).containsExactly("B 2 null");
  }

  @Test
  void largeInsertsAreFolded() throws SQLException {
    session.run(
        "INSERT INTO item (name) VALUES " + String.join(",", Collections.nCopies(5_000, "('x')")));
    session.run("INSERT INTO item (name) VALUES ('" + "x".repeat(300_000) + "')");

    assertThat(session.run("SELECT count(*) FROM item WHERE name LIKE 'X%'"))
        .containsExactly("5001");
  }

  @Test
  void functionRepeatsReordersAndIgnoresParameters() throws SQLException {
    session.run("CREATE FUNCTION mix(a int, b date, c text) RETURNS date RETURN b + a * a");

    assertThat(
            session.run(
                "SELECT ? || name, mix(?, ?, ?) FROM item WHERE id = 1", "-", 2, "2030-01-01", "x"))
        .containsExactly("-A 2030-01-05");
  }
}
