package dev.lockstep.testkit.migrations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.LocalCluster;
import dev.lockstep.testkit.support.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.TimeZone;
import liquibase.CatalogAndSchema;
import liquibase.Liquibase;
import liquibase.Scope;
import liquibase.change.ChangeFactory;
import liquibase.change.custom.CustomSqlChange;
import liquibase.changelog.FastCheckService;
import liquibase.database.Database;
import liquibase.database.jvm.JdbcConnection;
import liquibase.exception.LiquibaseException;
import liquibase.exception.ValidationErrors;
import liquibase.resource.DirectoryResourceAccessor;
import liquibase.resource.ResourceAccessor;
import liquibase.statement.SqlStatement;
import liquibase.statement.core.UpdateStatement;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs each type of change on filled tables with children, on PostgreSQL and on Lockstep. The JVM
 * is not in UTC.
 */
@Tag("liquibase")
@Tag("slow")
@Tag("default-version-only")
final class LiquibaseComparisonIT {

  private static final TimeZone ORIGINAL_ZONE = TimeZone.getDefault();

  @TempDir private static Path directory;
  @TempDir private static Path postgresData;
  private static PostgresServer postgres;
  private static LocalCluster node;

  /** What a case has left in a database. The error is null if Liquibase has succeeded. */
  private record Outcome(String error, List<String> content) {}

  @BeforeAll
  static void start() throws Exception {
    TimeZone.setDefault(TimeZone.getTimeZone("Asia/Tokyo"));
    postgres = PostgresServer.start(postgresData);
    node = LocalCluster.start(directory.resolve("node"), 1);
  }

  @AfterAll
  static void stop() throws IOException {
    try (PostgresServer server = postgres;
        LocalCluster stopped = node) {
      TimeZone.setDefault(ORIGINAL_ZONE);
    }
  }

  @Test
  void everyTypeOfChangeHasACase() throws IOException {
    assertThat(
            ChangeCase.all().stream()
                .flatMap(each -> each.values("-").stream())
                .map(change -> change.substring(0, change.indexOf(':'))))
        .containsAll(Scope.getCurrentScope().getSingleton(ChangeFactory.class).getDefinedChanges());
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("dev.lockstep.testkit.migrations.ChangeCase#all")
  void givesTheRowsOfPostgresOrFailsLikeIt(ChangeCase change) throws Exception {
    Files.writeString(directory.resolve("case.yaml"), change.changeLog());
    Files.write(directory.resolve("rows.csv"), change.values("file"));
    Outcome expected = run(change, postgres.jdbcUrl());
    assertThat(expected.error() != null)
        .as("%s fails on PostgreSQL: %s", change, expected.error())
        .isEqualTo(!change.values("fails").isEmpty());

    List<String> errors = change.values("fails");
    Outcome actual = run(change, node.jdbcUrl());
    if (errors.isEmpty()) {
      assertThat(actual.error()).as("%s", change).isNull();
      assertThat(actual.content()).as("%s", change).containsExactlyElementsOf(expected.content());
    } else {
      assertThat(actual.error()).as("%s", change).contains(errors);
    }
  }

  private static Outcome run(ChangeCase change, String url) throws Exception {
    try (Connection connection = DriverManager.getConnection(url)) {
      clear(connection, url);
      ComparableRows.of(connection, Files.readString(ChangeCase.DIRECTORY.resolve("tables.sql")));
      for (String sql : change.values("given")) {
        ComparableRows.of(connection, sql);
      }
      List<String> before = ComparableRows.ofAllTables(connection);
      try (Liquibase liquibase = open(url)) {
        liquibase.update();
        if (change.has("roll back")) {
          liquibase.rollback(1, "");
        }
      } catch (LiquibaseException e) {
        assertThat(ComparableRows.ofAllTables(connection))
            .as("%s after %s", change, e)
            .isEqualTo(before);
        return new Outcome(e.getMessage(), before);
      }
      List<String> content = ComparableRows.ofAllTables(connection);
      content.addAll(
          ComparableRows.of(connection, "SELECT id, exectype, tag FROM databasechangelog"));
      for (String sql : change.values("then")) {
        content.add(sql + ": " + probe(connection, sql));
      }
      return new Outcome(null, content);
    }
  }

  /** Returns the rows of a statement, or the SQLSTATE of the constraint that it violates. */
  private static Object probe(Connection connection, String sql) throws SQLException {
    try {
      return ComparableRows.of(connection, sql);
    } catch (SQLException e) {
      if (!e.getSQLState().startsWith("23")) {
        throw e;
      }
      return e.getSQLState();
    }
  }

  private static void clear(Connection connection, String url) throws Exception {
    if (url.equals(postgres.jdbcUrl())) {
      ComparableRows.of(connection, "DROP SCHEMA public CASCADE; CREATE SCHEMA public");
    } else {
      try (Liquibase liquibase = open(url)) {
        liquibase.getDatabase().dropDatabaseObjects(CatalogAndSchema.DEFAULT, null);
      }
    }
    Scope.getCurrentScope().getSingleton(FastCheckService.class).clearCache();
  }

  private static Liquibase open(String url) throws Exception {
    return new Liquibase(
        "case.yaml",
        new DirectoryResourceAccessor(directory),
        new JdbcConnection(DriverManager.getConnection(url)));
  }

  /** The change of the case for {@code customChange}. */
  public static final class ClearNotes implements CustomSqlChange {
    @Override
    public SqlStatement[] generateStatements(Database database) {
      return new SqlStatement[] {
        new UpdateStatement(null, null, "crew").addNewColumnValue("note", null)
      };
    }

    @Override
    public String getConfirmationMessage() {
      return "Notes cleared";
    }

    @Override
    public void setUp() {}

    @Override
    public void setFileOpener(ResourceAccessor resources) {}

    @Override
    public ValidationErrors validate(Database database) {
      return new ValidationErrors();
    }
  }
}
