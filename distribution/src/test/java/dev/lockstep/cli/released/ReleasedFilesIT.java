package dev.lockstep.cli.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lockstep.cli.ProgramRun;
import dev.lockstep.protocol.History;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.catalog.StoredCatalog;
import dev.lockstep.sql.legacy.schema.SchemaReader;
import dev.lockstep.testkit.LocalCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Works with databases that releases have written, with every kind of object. Each test changes a
 * copy in its own way. Afterwards the values, constraints, indexes, views, routines and triggers
 * must still pass their {@link Check}s.
 */
final class ReleasedFilesIT {
  /** The tables and columns that no routine's body names. No other word of a check equals one. */
  private static final Map<String, List<String>> RENAMED =
      Map.of(
          "maker", List.of("title", "founded"),
          "item", List.of("maker_id", "caption", "price", "qty", "due", "facts", "worth", "spare"),
          "audit", List.of("stub", "item_id", "amount"),
          "stock", List.of("site", "shelf", "pieces"),
          "machine", List.of("address", "subnet"),
          "person", List.of("mail", "nick", "badge", "locker", "feels", "profile", "tags"),
          "backlog", List.of("score", "person_id"),
          "lesson", List.of("span", "pause", "begins", "teacher"));

  @TempDir private Path directory;
  private LocalCluster cluster;
  private OldDatabase database;
  private Connection connection;

  @AfterEach
  void stop() throws SQLException {
    if (connection != null) {
      connection.close();
    }
    if (cluster != null) {
      cluster.close();
    }
  }

  @ParameterizedTest
  @EnumSource
  void objectsWorkAndKeepTheirKindBehindBothGuards(ReleasedFile file) throws Exception {
    open(file);

    assertThatRowsAndOtherStoredFormsAreKept(file);
    verify(UnaryOperator.identity());
    database.verifyMigratedDefinitions();
    database.verifyKindAndGuards();
  }

  private void assertThatRowsAndOtherStoredFormsAreKept(ReleasedFile file) throws Exception {
    StoredState released = StoredState.of(file.unpack(directory.resolve("released")));
    StoredState upgraded = StoredState.of(directory.resolve("n1"));
    assertThat(upgraded.rows()).isEqualTo(released.rows());
    released
        .forms()
        .forEach((name, form) -> {
          if (!mayBeMigrated(file, form)) {
            assertThat(upgraded.forms()).containsEntry(name, form);
          }
        });
    assertThat(upgraded.forms().keySet()).containsAll(released.forms().keySet());
  }

  /** The migration needs written texts, which 0.2.0 did not keep. */
  private static boolean mayBeMigrated(ReleasedFile file, String form) {
    boolean isViewOrTrigger = form.matches("(?is)CREATE (VIEW|TRIGGER) .*");
    return isViewOrTrigger && file != ReleasedFile.OF_0_2_0 && !file.has("sqlite");
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("withAllObjects")
  void objectsWorkWithTheUrlOfTheLastRelease(ReleasedFile file) throws Exception {
    open(file);
    connection.close();
    connection = database.connect("dialect=postgresql15&options=-c%20TimeZone=UTC");

    verify(UnaryOperator.identity());

    if (file.has("addresses")) {
      // These releases lacked INET and CIDR, so their columns stay unchecked.
      run("ALTER TABLE machine ADD COLUMN rack INTEGER NOT NULL DEFAULT 1");
      run("INSERT INTO machine (id, address, subnet) VALUES (4, '10.0.0.1/32', 'none')");
      assertThat(run("SELECT address, subnet FROM machine WHERE id > 2 ORDER BY id"))
          .containsExactly("localhost | 10.1.2.3/8", "10.0.0.1/32 | none");
    }
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("withAllObjects")
  void objectsFollowRenamedTablesAndColumns(ReleasedFile file) throws Exception {
    open(file);
    List<String> tables = tables().stream().filter(RENAMED::containsKey).toList();
    for (String table : tables) {
      for (String column : RENAMED.get(table)) {
        run("ALTER TABLE %s RENAME COLUMN %s TO new_%<s".formatted(table, column));
      }
      run("ALTER TABLE %s RENAME TO new_%<s".formatted(table));
    }
    assertThat(tables()).contains("new_item");

    List<String> names = RENAMED.values().stream().flatMap(List::stream).toList();
    Pattern renamed =
        Pattern.compile(
            "\\b(%s|%s)\\b".formatted(String.join("|", tables), String.join("|", names)));
    verify(sql -> renamed.matcher(sql).replaceAll("new_$1"));
  }

  @Tag("slow")
  @Tag("release")
  @ParameterizedTest
  @MethodSource("withAllObjects")
  void everyTableAndColumnCanBeRenamedAndGetItsNameBack(ReleasedFile file) throws Exception {
    open(file);
    for (String table : tables()) {
      run("ALTER TABLE %s RENAME TO away".formatted(table));
      for (String column :
          run("SELECT column_name FROM information_schema.columns WHERE table_name = 'away'")) {
        run("ALTER TABLE away RENAME COLUMN \"%s\" TO elsewhere".formatted(column));
        run("ALTER TABLE away RENAME COLUMN elsewhere TO \"%s\"".formatted(column));
      }
      run("ALTER TABLE away RENAME TO " + table);
    }

    verify(UnaryOperator.identity());
  }

  /** {@code USING} makes SQLite copy each table, and create its indexes and triggers again. */
  @Tag("slow")
  @ParameterizedTest
  @MethodSource("withAllObjects")
  void objectsOutliveARebuildOfEveryTable(ReleasedFile file) throws Exception {
    open(file);
    for (String table : tables()) {
      run("ALTER TABLE %s ADD COLUMN extra INTEGER DEFAULT 1".formatted(table));
      run("ALTER TABLE %s ALTER COLUMN extra TYPE TEXT USING 'n' || extra".formatted(table));
      run("ALTER TABLE %s DROP COLUMN extra".formatted(table));
    }

    verify(UnaryOperator.identity());
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("withAllObjects")
  void dumpHasAllObjects(ReleasedFile file) throws Exception {
    open(file);
    if (file.has("addresses")) {
      // An import gives each column its declared type, which this row's values do not have.
      run("DELETE FROM machine WHERE address = 'localhost'");
    }
    run("CREATE DATABASE copy");
    String dump = directory.resolve("dump.sql").toString();

    ProgramRun.expecting(0, "dump", cluster.jdbcUrl(), dump);
    ProgramRun.expecting(0, "import", dump, cluster.jdbcUrlOf("copy"));

    OldDatabase copy = new OldDatabase(file, cluster.jdbcUrlOf("copy"));
    copy.verifyObjects();
    copy.verifyMigratedDefinitions();
    copy.verifyKindAndGuards();
  }

  @Tag("slow")
  @Test
  void objectsKeepTheirOidsWhenTheCatalogIsStored() throws Exception {
    Map<String, Integer> derived;
    try (Connection released =
        StoredState.open(ReleasedFile.OF_0_4_0.unpack(directory.resolve("released")))) {
      assertThat(StoredCatalog.read(released)).isEmpty();
      derived =
          new SchemaReader()
              .read(released).objects().stream()
                  .filter(object -> object.name().matches("item|total"))
                  .collect(Collectors.toMap(SchemaObject::name, SchemaObject::oid));
    }
    open(ReleasedFile.OF_0_4_0);

    run("ALTER TABLE item RENAME TO deal");

    try (Connection upgraded = StoredState.open(directory.resolve("n1"))) {
      Map<String, Integer> stored =
          StoredCatalog.read(upgraded).entrySet().stream()
              .collect(
                  Collectors.toMap(row -> row.getKey().storedName(), row -> row.getValue().oid()));
      assertThat(stored)
          .containsAllEntriesOf(Map.of("deal", derived.get("item"), "total", derived.get("total")));
    }
  }

  @Tag("slow")
  @Test
  void onlyNewDefinitionsOfTheOldestFileHaveWrittenTexts() throws Exception {
    String index = "CREATE INDEX doubled ON item ((price * 2))";
    open(ReleasedFile.OF_0_2_0);

    run(index);

    assertThat(run("SELECT sql FROM sqlite_master WHERE name = 'doubled'")).containsExactly(index);
    assertThat(run("SELECT sql FROM sqlite_master WHERE name = 'maker'"))
        .singleElement()
        .asString()
        .contains("INTEGER PRIMARY KEY AUTOINCREMENT");
    assertThatThrownBy(() -> run("ALTER TABLE maker ALTER title TYPE INT USING 1"))
        .hasMessageContaining("view offer depends");
  }

  @Tag("slow")
  @Test
  void clusterWithoutAHistoryGetsOneAndReplacesNoCopiesUntilItOptsIn() throws Exception {
    open(ReleasedFile.OF_0_3_0);
    await()
        .atMost(ReleasedFile.PATIENCE)
        .until(() -> History.parse(status("cluster.history")).beganMillis() > 0);

    assertThat(status("setting.replaceCopiesAfter")).isEqualTo("off");
    run("ALTER DATABASE SET replace_copies_after = '2h'");
    assertThat(status("setting.replaceCopiesAfter")).isEqualTo("7200s");
  }

  private String status(String key) {
    return cluster.status("n1").values().get(key);
  }

  static Stream<ReleasedFile> withAllObjects() {
    return Stream.of(ReleasedFile.values()).filter(file -> file.has("0.2.0"));
  }

  private void open(ReleasedFile file) throws Exception {
    cluster = file.start(directory);
    database = new OldDatabase(file, cluster.jdbcUrl());
    connection = database.connect();
  }

  private void verify(UnaryOperator<String> spelling) throws IOException, SQLException {
    database.verifyObjects(connection, spelling);
  }

  private List<String> tables() throws SQLException {
    return run(
        "SELECT table_name FROM information_schema.tables"
            + " WHERE table_type = 'BASE TABLE' AND table_schema = current_schema() ORDER BY 1");
  }

  private List<String> run(String sql) throws SQLException {
    return Check.run(connection, sql);
  }
}
