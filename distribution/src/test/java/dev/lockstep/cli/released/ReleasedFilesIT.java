package dev.lockstep.cli.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.ProgramRun;
import dev.lockstep.testkit.LocalCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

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
  void objectsWorkAndKeepTheirStoredForms(ReleasedFile file) throws Exception {
    List<String> released = ReleasedFile.storedForms(file.unpack(directory.resolve("released")));
    open(file, file.properties());

    verify(file, UnaryOperator.identity());

    cluster.stop("n1");
    assertThat(ReleasedFile.storedForms(directory.resolve("n1"))).containsAll(released);
  }

  @Tag("slow")
  @ParameterizedTest
  @EnumSource
  void objectsWorkWithTheNewestDialect(ReleasedFile file) throws Exception {
    open(file, "dialect=postgresql15");

    verify(file, UnaryOperator.identity());

    // The releases lacked INET and CIDR, so their columns stay unchecked.
    run("ALTER TABLE machine ADD COLUMN rack INTEGER NOT NULL DEFAULT 1");
    run("INSERT INTO machine (id, address, subnet) VALUES (4, '10.0.0.1/32', 'none')");
    assertThat(run("SELECT address, subnet FROM machine WHERE id > 2 ORDER BY id"))
        .containsExactly("localhost | 10.1.2.3/8", "10.0.0.1/32 | none");
  }

  @Tag("slow")
  @ParameterizedTest
  @EnumSource
  void objectsFollowRenamedTablesAndColumns(ReleasedFile file) throws Exception {
    open(file, file.properties());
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
    verify(file, sql -> renamed.matcher(sql).replaceAll("new_$1"));
  }

  @Tag("slow")
  @ParameterizedTest
  @EnumSource
  void everyTableAndColumnCanBeRenamedAndGetItsNameBack(ReleasedFile file) throws Exception {
    open(file, "dialect=postgresql15");
    for (String table : tables()) {
      run("ALTER TABLE %s RENAME TO away".formatted(table));
      for (String column :
          run("SELECT column_name FROM information_schema.columns WHERE table_name = 'away'")) {
        run("ALTER TABLE away RENAME COLUMN \"%s\" TO elsewhere".formatted(column));
        run("ALTER TABLE away RENAME COLUMN elsewhere TO \"%s\"".formatted(column));
      }
      run("ALTER TABLE away RENAME TO " + table);
    }

    verify(file, UnaryOperator.identity());
  }

  /** {@code USING} makes SQLite copy each table, and create its indexes and triggers again. */
  @Tag("slow")
  @ParameterizedTest
  @EnumSource
  void objectsOutliveARebuildOfEveryTable(ReleasedFile file) throws Exception {
    open(file, file.properties());
    for (String table : tables()) {
      run("ALTER TABLE %s ADD COLUMN extra INTEGER DEFAULT 1".formatted(table));
      run("ALTER TABLE %s ALTER COLUMN extra TYPE TEXT USING 'n' || extra".formatted(table));
      run("ALTER TABLE %s DROP COLUMN extra".formatted(table));
    }

    verify(file, UnaryOperator.identity());
  }

  @Tag("slow")
  @ParameterizedTest
  @EnumSource
  void dumpHasAllObjects(ReleasedFile file) throws Exception {
    open(file, file.properties());
    // An import gives each column its declared type, which this row's values do not have.
    run("DELETE FROM machine WHERE address = 'localhost'");
    run("CREATE DATABASE copy sql_mode = standard");
    String dump = directory.resolve("dump.sql").toString();

    ProgramRun.expecting(0, "dump", cluster.jdbcUrl(), dump);
    ProgramRun.expecting(0, "import", dump, cluster.jdbcUrlOf("copy"));

    connection.close();
    connection = DriverManager.getConnection(cluster.jdbcUrlOf("copy") + "?" + file.properties());
    verify(file, UnaryOperator.identity());
  }

  private void open(ReleasedFile file, String properties) throws Exception {
    cluster = file.start(directory);
    connection = DriverManager.getConnection(cluster.jdbcUrl() + "?" + properties);
  }

  private void verify(ReleasedFile file, UnaryOperator<String> spelling)
      throws IOException, SQLException {
    for (Check check : file.checks()) {
      check.withSql(spelling.apply(check.sql())).verify(connection);
    }
    assertThat(run("PRAGMA integrity_check")).containsExactly("ok");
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
