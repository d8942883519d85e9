package dev.lockstep.versions;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The table of docs/guides/FRAMEWORKS.md says what the reports of this build's tests say: the
 * version that was on their class path, and that they passed. A test that did not run in this build
 * says nothing. {@code -Drenew=true} writes the table anew, from the reports of a whole build.
 */
@Tag("slow")
@Tag("release")
final class CompatibilityIT {
  private static final Path ROOT = Path.of("").toAbsolutePath().getParent().getParent();
  private static final Path DOCUMENT = ROOT.resolve("docs/guides/FRAMEWORKS.md");
  private static final String HEAD = "| libraries | test |\n|---|---|\n";

  private static final Pattern ROW = Pattern.compile("(?m)^\\| (.+) \\| `(\\w+IT)` \\|$");
  private static final Pattern SUITE =
      Pattern.compile("<testsuite [^>]*tests=\"(\\d+)\" errors=\"(\\d+)\"[^>]*failures=\"(\\d+)\"");
  private static final Pattern CLASS_PATH =
      Pattern.compile("<property name=\"java\\.class\\.path\" value=\"([^\"]*)\"");

  /** A library, and the report of the test that has run with it. */
  private record Tested(String library, String artifact, String reports, String test) {}

  private record Result(String libraryAndVersion, String test) {}

  private static final String TESTKIT = "testkit/target/failsafe-reports";
  private static final String JDBC = "tests/jdbc/target/failsafe-reports";
  private static final String APPLICATIONS = "tests/applications/target/failsafe-reports";
  private static final String SPRING = "integrations/spring-boot/target/failsafe-reports";
  private static final String LIBRARIES = "tests/libraries/target/failsafe-reports";

  private static final List<Tested> ALL =
      List.of(
          new Tested("Flyway", "flyway-core", APPLICATIONS + "-flyway-10", "FlywayIT"),
          new Tested("Flyway", "flyway-core", APPLICATIONS + "-flyway-11", "FlywayIT"),
          new Tested("Flyway", "flyway-core", APPLICATIONS + "-flyway-12", "FlywayIT"),
          new Tested("Flyway", "flyway-core", APPLICATIONS, "FlywayIT"),
          new Tested("Liquibase", "liquibase-core", APPLICATIONS, "LiquibaseIT"),
          new Tested("Liquibase", "liquibase-core", APPLICATIONS + "-liquibase-5", "LiquibaseIT"),
          new Tested("Hibernate ORM", "hibernate-core", APPLICATIONS, "HibernateIT"),
          new Tested(
              "Hibernate ORM", "hibernate-core", APPLICATIONS + "-hibernate-7", "HibernateIT"),
          new Tested("Spring Boot", "spring-boot", SPRING, "SpringBootIT"),
          new Tested("Spring Framework", "spring-jdbc", SPRING, "SpringBootIT"),
          new Tested("Spring Data JDBC", "spring-data-jdbc", SPRING, "SpringBootIT"),
          new Tested("Spring Data JPA", "spring-data-jpa", SPRING, "SpringBootIT"),
          new Tested("Spring Boot", "spring-boot", SPRING + "-spring-boot-3", "StarterIT"),
          new Tested("Spring Batch", "spring-batch-core", LIBRARIES, "SpringLibrariesIT"),
          new Tested(
              "Spring Integration", "spring-integration-jdbc", LIBRARIES, "SpringLibrariesIT"),
          new Tested("Spring Session", "spring-session-jdbc", LIBRARIES, "SpringLibrariesIT"),
          new Tested("Spring Security", "spring-security-core", LIBRARIES, "SpringLibrariesIT"),
          new Tested(
              "Spring Modulith", "spring-modulith-events-jdbc", LIBRARIES, "SpringLibrariesIT"),
          new Tested("Quartz", "quartz", LIBRARIES, "SpringLibrariesIT"),
          new Tested("db-scheduler", "db-scheduler", LIBRARIES, "JobLibrariesIT"),
          new Tested("JobRunr", "jobrunr", LIBRARIES, "JobLibrariesIT"),
          new Tested("ShedLock", "shedlock-core", LIBRARIES, "JobLibrariesIT"),
          new Tested("Axon", "axon-messaging", LIBRARIES, "ProcessLibrariesIT"),
          new Tested("Camel", "camel-sql", LIBRARIES, "ProcessLibrariesIT"),
          new Tested("Flowable", "flowable-engine", LIBRARIES, "ProcessLibrariesIT"),
          new Tested("jOOQ", "jooq", APPLICATIONS, "JooqIT"),
          new Tested("Jdbi", "jdbi3-core", APPLICATIONS, "JdbiIT"),
          new Tested("MyBatis", "mybatis", APPLICATIONS, "MyBatisIT"),
          new Tested("Exposed", "exposed-jdbc", APPLICATIONS, "ExposedIT"),
          new Tested("HikariCP", "HikariCP", JDBC, "PoolsIT"),
          new Tested("c3p0", "c3p0", JDBC, "PoolsIT"),
          new Tested("Commons DBCP", "commons-dbcp2", JDBC, "PoolsIT"),
          new Tested("JUnit Jupiter", "junit-jupiter-api", TESTKIT, "LockstepExtensionIT"),
          new Tested("sqlline", "sqlline", JDBC, "ToolsIT"),
          new Tested("H2 Console", "h2", JDBC, "ToolsIT"),
          new Tested("SQLite (sqlite-jdbc)", "sqlite-jdbc", JDBC, "JdbcDriverIT"));

  @Test
  void theTableSaysWhatTheTestsHaveShown() throws IOException {
    List<Result> results = new ArrayList<>();
    for (Tested tested : ALL) {
      Path report = report(tested, ROOT.resolve(tested.reports()));
      if (report != null) {
        results.add(result(tested, Files.readString(report)));
      }
    }
    if (Boolean.getBoolean("renew")) {
      assertThat(results).as("reports of a whole build").hasSameSizeAs(ALL);
      writeTable(results);
    }
    assertThat(readTable())
        .as("%s; after a whole build -Drenew=true writes the table", DOCUMENT)
        .hasSameSizeAs(ALL)
        .containsAll(results);
  }

  private static List<Result> readTable() throws IOException {
    List<Result> results = new ArrayList<>();
    Matcher row = ROW.matcher(Files.readString(DOCUMENT));
    while (row.find()) {
      for (String libraryAndVersion : row.group(1).split(", ", -1)) {
        results.add(new Result(libraryAndVersion, row.group(2)));
      }
    }
    return results;
  }

  private static void writeTable(List<Result> results) throws IOException {
    Map<String, String> librariesByTest = new LinkedHashMap<>();
    for (Result result : results) {
      librariesByTest.merge(result.test(), result.libraryAndVersion(), (a, b) -> a + ", " + b);
    }
    String document = Files.readString(DOCUMENT);
    StringBuilder renewed = new StringBuilder(document.substring(0, document.indexOf(HEAD)) + HEAD);
    librariesByTest.forEach(
        (test, libraries) -> renewed.append("| " + libraries + " | `" + test + "` |\n"));
    Files.writeString(DOCUMENT, renewed);
  }

  /** Null if the test has not run. */
  private static Path report(Tested tested, Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      return null;
    }
    try (var reports = Files.list(directory)) {
      return reports
          .filter(file -> file.getFileName().toString().startsWith("TEST-"))
          .filter(file -> file.getFileName().toString().endsWith("." + tested.test() + ".xml"))
          .findFirst()
          .orElse(null);
    }
  }

  private static Result result(Tested tested, String report) {
    Matcher suite = SUITE.matcher(report);
    assertThat(suite.find()).as("%s: a report", tested).isTrue();
    assertThat(Integer.parseInt(suite.group(1))).as("%s: tests", tested).isPositive();
    assertThat(suite.group(2)).as("%s: errors", tested).isEqualTo("0");
    assertThat(suite.group(3)).as("%s: failures", tested).isEqualTo("0");
    Matcher classPath = CLASS_PATH.matcher(report);
    assertThat(classPath.find()).as("%s: a class path", tested).isTrue();
    Matcher jar =
        Pattern.compile("/" + Pattern.quote(tested.artifact()) + "-(\\d[^/:;]*)\\.jar")
            .matcher(classPath.group(1));
    assertThat(jar.find()).as("%s: its jar", tested).isTrue();
    return new Result(tested.library() + " " + jar.group(1), tested.test());
  }
}
