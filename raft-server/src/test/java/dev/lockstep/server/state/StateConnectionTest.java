package dev.lockstep.server.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.server.apply.OpenFiles;
import dev.lockstep.server.apply.Replica;
import dev.lockstep.server.apply.TestReplica;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Lockstep's own tables in a SQLite file. */
final class StateConnectionTest {
  @TempDir Path directory;
  private Path file;

  @BeforeEach
  void create() throws SQLException {
    file = directory.resolve("data.db");
    StateConnection.create(file, "c1", "shop");
  }

  private StateOptions options(String clusterId, String database) {
    return new StateOptions(directory, clusterId, database);
  }

  private void change(String sql) throws SQLException {
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  @Test
  void ownTablesSurviveReopeningAndVacuumAndAreConsistent() throws SQLException {
    change("CREATE TABLE t(a)");
    change("VACUUM");
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
        Statement statement = connection.createStatement()) {
      assertThat(TestReplica.query(statement, "PRAGMA integrity_check")).containsExactly("ok");
    }
    try (StateConnection connection = StateConnection.open(file, options("c1", "shop"))) {
      assertThat(connection.readApplied()).isEqualTo(AppliedState.NONE);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "changes(), true",
    "1+CHANGES/**/(), true",
    "[changes] (), true",
    "Total_Changes(), true",
    "last_insert_rowid(), true",
    "1 AS recentchanges, false",
    "1 AS order_changes, false",
    "1 AS changes_seen, false"
  })
  void schemaUsesTheSessionOnlyIfItNamesASessionFunction(String column, boolean expected)
      throws SQLException {
    change("CREATE VIEW v AS SELECT " + column + ", 2");
    try (StateConnection connection = StateConnection.open(file, options("c1", "shop"))) {
      assertThat(connection.schemaUsesSession()).isEqualTo(expected);
    }
  }

  /**
   * The node retries after an OutOfMemoryError, so files left open by each attempt would pile up.
   */
  @Test
  void nothingStaysOpenWhereMemoryIsMissing() throws Exception {
    AtomicInteger calls = new AtomicInteger();
    Path hungry =
        (Path)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Path.class},
                (proxy, method, arguments) -> {
                  // Fail at the second call, when SQLite has already been given the file's name.
                  if (method.getName().equals("toString") && calls.incrementAndGet() == 2) {
                    throw new OutOfMemoryError("for a test");
                  }
                  return method.invoke(file, arguments);
                });

    assertThatThrownBy(() -> StateConnection.open(hungry, options("c1", "shop")))
        .isInstanceOf(OutOfMemoryError.class);

    assertThat(OpenFiles.below(directory)).isEmpty();
  }

  @Test
  void sqliteRefusesToDropOrChangeOwnTables() {
    for (String table : List.of("sqlite_lockstep_state", "sqlite_lockstep_session")) {
      assertThatThrownBy(() -> change("DROP TABLE " + table))
          .hasMessageContaining("may not be dropped");
      assertThatThrownBy(() -> change("ALTER TABLE " + table + " ADD COLUMN x"))
          .hasMessageContaining("may not be altered");
      assertThatThrownBy(() -> change("CREATE INDEX i ON " + table + "(1)"))
          .hasMessageContaining("may not be indexed");
    }
    assertThatThrownBy(() -> change("CREATE TABLE sqlite_lockstep_mine(a)"))
        .hasMessageContaining("reserved");
  }

  @Test
  void stateOfAnotherClusterIsRefused() {
    assertThatThrownBy(() -> StateConnection.open(file, options("c2", "shop")))
        .isInstanceOf(StateException.class)
        .hasMessage(file + " belongs to cluster c1, not to cluster c2");
  }

  @Test
  void stateOfAnotherDatabaseIsRefused() {
    assertThatThrownBy(() -> StateConnection.open(file, options("c1", "crm")))
        .isInstanceOf(StateException.class)
        .hasMessage(file + " belongs to database shop, not to database crm");
  }

  @Test
  void newerFormatIsRefused() throws SQLException {
    change("UPDATE sqlite_lockstep_state SET format = 8");
    assertThatThrownBy(() -> StateConnection.open(file, options("c1", "shop")))
        .isInstanceOf(NewerFormatException.class)
        .hasMessage(
            file
                + " is of format 8, and this Lockstep reads up to format 7: it needs a newer"
                + " version, such as the one that made it");
  }

  @Test
  void agreedFormatHoldsFromItsEntryOnAndGoesWithIt() throws SQLException {
    try (StateConnection connection = StateConnection.open(file, options("c1", "shop"))) {
      connection.begin();
      connection.raiseFormat(2, null);
      assertThat(connection.hasAgreedOn(2)).isTrue();
      connection.rollback();
      assertThat(connection.hasAgreedOn(2)).isFalse();
      assertThat(connection.hasAgreedOn(1)).isTrue();

      connection.begin();
      connection.raiseFormat(2, null);
      connection.raiseFormat(1, null);
      connection.commit();
      assertThat(connection.hasAgreedOn(2)).isTrue();
    }
    try (StateConnection connection = StateConnection.open(file, options("c1", "shop"))) {
      assertThat(connection.hasAgreedOn(2)).isTrue();
    }
  }

  @Test
  void anyOtherDatabaseIsRefused() throws SQLException {
    file = directory.resolve("other.db");
    change("CREATE TABLE t(a)");
    assertThatThrownBy(() -> StateConnection.open(file, options("c1", "shop")))
        .isInstanceOf(StateException.class)
        .hasMessage(file + " is a SQLite database, but not one of Lockstep");
  }

  @Test
  void fileThatIsNoDatabaseIsRefusedInWordsForAPerson() throws Exception {
    Path place = directory.resolve("state");
    new TestReplica(place).close();
    java.nio.file.Files.writeString(place.resolve("1/data.db"), "no database".repeat(100));
    assertThatThrownBy(() -> Replica.open(TestReplica.options(place)))
        .isInstanceOf(StateException.class)
        .hasMessageContaining("file is not a database");
  }
}
