import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.DriverManager;
import liquibase.Liquibase;
import liquibase.Scope;
import liquibase.UpdateSummaryOutputEnum;
import liquibase.database.jvm.JdbcConnection;
import liquibase.resource.DirectoryResourceAccessor;
import liquibase.ui.LoggerUIService;
import org.flywaydb.core.Flyway;

/** Runs migrations that each create and change a table, and store a token. */
final class Migrations {
  private static final String CHANGELOG = "changelog.sql";
  private static final String SCRIPT =
      """
      CREATE TABLE %1$s (id INTEGER PRIMARY KEY, name TEXT NOT NULL UNIQUE);
      INSERT INTO %1$s VALUES (1, 'first');
      ALTER TABLE %1$s ADD COLUMN price DECIMAL(10,2) DEFAULT 1.50;
      CREATE INDEX %1$s_price ON %1$s (price);
      CREATE VIEW %1$s_names AS SELECT name FROM %1$s;
      ALTER TABLE %1$s RENAME COLUMN name TO title;
      ALTER TABLE %1$s RENAME TO %1$s_renamed;
      UPDATE %1$s_renamed SET price = 2 WHERE title IN (SELECT * FROM %1$s_names);
      INSERT INTO entry (token, part) VALUES ('%2$s', 1), ('%2$s', 2);
      """;

  private final Path scripts;
  private int version;

  Migrations(Path scripts) throws Exception {
    this.scripts = Files.createDirectories(scripts);
    Files.writeString(scripts.resolve(CHANGELOG), "--liquibase formatted sql\n");
    // Otherwise Liquibase reports each run to its makers.
    System.setProperty("liquibase.analytics.enabled", "false");
  }

  /** Adds the next version to the scripts of both tools. */
  void add(String flywayToken, String liquibaseToken) throws Exception {
    version++;
    Files.writeString(
        scripts.resolve("V" + version + "__table.sql"),
        SCRIPT.formatted("by_flyway_" + version, flywayToken));
    Files.writeString(
        scripts.resolve(CHANGELOG),
        "--changeset upgrade:%d%n%s"
            .formatted(version, SCRIPT.formatted("by_liquibase_" + version, liquibaseToken)),
        StandardOpenOption.APPEND);
  }

  void runFlyway(String url) {
    Flyway.configure()
        .dataSource(url, null, null)
        .locations("filesystem:" + scripts)
        .baselineOnMigrate(true)
        .baselineVersion("0")
        .load()
        .migrate();
  }

  void runLiquibase(String url) throws Exception {
    try (JdbcConnection connection = new JdbcConnection(DriverManager.getConnection(url));
        DirectoryResourceAccessor files = new DirectoryResourceAccessor(scripts)) {
      Liquibase tool = new Liquibase(CHANGELOG, files, connection);
      tool.setShowSummaryOutput(UpdateSummaryOutputEnum.LOG);
      Scope.child(Scope.Attr.ui, new LoggerUIService(), () -> tool.update());
    }
  }
}
