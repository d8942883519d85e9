package dev.lockstep.project;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands, options and names that the documents tell readers to type exist. */
final class DocumentationTest {
  /** Tests run in the directory of their module. */
  private static final Path ROOT = Path.of("").toAbsolutePath().getParent().getParent();

  private static final List<String> DOCUMENTS =
      List.of(
          "README.md",
          "CONTRIBUTING.md",
          "docs/reference/BENCHMARKS.md",
          "docs/guides/FRAMEWORKS.md",
          "docs/operations/INSTALL.md",
          "docs/internals/RELEASING.md",
          "examples/README.md",
          "examples/shop/README.md",
          "examples/plain-jdbc/README.md",
          "examples/failover/README.md",
          "examples/flyway/README.md",
          "examples/jobs/README.md",
          "examples/outbox/README.md",
          "examples/spring-boot/README.md");
  private static final Pattern SHELL_BLOCK = Pattern.compile("```sh\n(.*?)```", Pattern.DOTALL);
  private static final Pattern OPTION = Pattern.compile("(?<=\\s)--[a-z][a-z-]*");
  private static final Pattern MAIN_CLASS =
      Pattern.compile("dev\\.lockstep(\\.[a-z]+)+\\.[A-Z]\\w+");
  private static final Pattern PROPERTY = Pattern.compile("<([a-z0-9.-]+)>([^<>]+)</\\1>");
  private static final Pattern ARTIFACT =
      Pattern.compile(
          "<groupId>(.*?)</groupId>\\s*<artifactId>(.*?)</artifactId>\\s*<version>(.*?)</version>");

  private static final Pattern JAR =
      Pattern.compile("lockstep(?:-[a-z]+)*[-:](\\d+\\.\\d+\\.\\d+)");
  private static final Pattern MODULE = Pattern.compile("(?<=[|,] )`(lockstep-[a-z-]+)`");

  private static final Pattern RELEASE = Pattern.compile("(?m)^## \\[?(\\d+\\.\\d+\\.\\d+)");
  private static final Pattern DATA_FORMAT = Pattern.compile("(?i)\\b(log|data)\\s+format\\s+\\d");
  private static final Pattern OLD_DIALECT = Pattern.compile("postgresql15");

  private static Stream<String> commands() throws IOException {
    List<String> commands = new ArrayList<>();
    for (String document : DOCUMENTS) {
      Matcher blocks = SHELL_BLOCK.matcher(Files.readString(ROOT.resolve(document)));
      while (blocks.find()) {
        blocks
            .group(1)
            .replace("\\\n", " ")
            .lines()
            .map(line -> line.replaceFirst(" # .*", "").strip())
            .filter(line -> !line.isEmpty())
            .forEach(commands::add);
      }
    }
    return commands.stream();
  }

  @ParameterizedTest
  @MethodSource("commands")
  void commandExistsAndHasTheOptionsItIsGiven(String command) throws IOException {
    String program = command.split(" ", 2)[0];
    if (program.equals("java")) {
      requireOptions(command, command);
      return;
    }
    if (command.startsWith("git clone ")) {
      String address = command.split(" ", -1)[2];
      assertThat(ROOT.resolve("pom.xml")).content().contains(">scm:git:" + address + "<");
      return;
    }
    Path script = ROOT.resolve(program);
    assertThat(script).isExecutable();
    // ManualTest checks the options of lockstep against the program itself.
    if (!program.equals("./mvnw") && !program.equals("./lockstep")) {
      String text = Files.readString(script);
      // A script may parse options itself, in the branches of a case statement.
      String passedOn =
          OPTION
              .matcher(command)
              .replaceAll(option -> text.contains(" " + option.group().strip() + ")") ? "" : "$0");
      requireOptions(passedOn, text);
    }
  }

  @Test
  void theTwoCommandsOfTheQuickStartAreThere() throws IOException {
    assertThat(commands()).contains("./lockstep dev --nodes 3 --sample", "./mvnw verify");
  }

  @Test
  void continuousIntegrationRunsTheTestCommandOfTheQuickStart() {
    assertThat(ROOT.resolve(".ci/run"))
        .content()
        .contains("\nbuild ./mvnw verify \"-P$profiles\"\n");
  }

  /**
   * Readers paste these coordinates, so their versions must be those that the project is tested
   * with.
   */
  @Test
  void mavenCoordinatesAreThoseOfTheProject() throws IOException {
    Map<String, String> managed = versions(Files.readString(ROOT.resolve("pom.xml")));
    managed.putAll(versions(Files.readString(ROOT.resolve("bom/pom.xml"))));
    managed.put(
        "org.springframework.boot:spring-boot-starter-parent",
        properties(Files.readString(ROOT.resolve("integrations/spring-boot/pom.xml")))
            .get("spring-boot.version"));
    for (String document :
        List.of("docs/guides/FLYWAY.md", "docs/guides/SPRING-BOOT.md", "docs/guides/EMBEDDED.md")) {
      Matcher artifacts = ARTIFACT.matcher(Files.readString(ROOT.resolve(document)));
      assertThat(artifacts.find()).as(document).isTrue();
      do {
        assertThat(managed)
            .containsEntry(artifacts.group(1) + ":" + artifacts.group(2), artifacts.group(3));
      } while (artifacts.find());
    }
  }

  @Test
  void artifactsAreThoseOfTheBom() throws IOException {
    String bom = Files.readString(ROOT.resolve("bom/pom.xml"));
    String page = Files.readString(ROOT.resolve("docs/operations/INSTALL.md"));
    List<String> named =
        page.lines()
            .filter(line -> line.startsWith("|"))
            .flatMap(row -> MODULE.matcher(row).results())
            .map(found -> found.group(1))
            .toList();
    assertThat(named).hasSize(9).allMatch(name -> bom.contains("<artifactId>" + name + "<"));
  }

  @Test
  void versionsOfJarsAreThoseOfTheModules() throws IOException {
    Matcher bom = ARTIFACT.matcher(Files.readString(ROOT.resolve("bom/pom.xml")));
    assertThat(bom.find()).isTrue();
    for (String document :
        List.of(
            "README.md",
            "docs/operations/INSTALL.md",
            "docs/guides/FRAMEWORKS.md",
            "docs/start/DBEAVER.md",
            "docs/reference/JDBC.md",
            "docs/tools/dbeaver/drivers.xml",
            "docs/operations/CONTAINERS.md",
            "distribution/src/main/deploy/docker/Dockerfile",
            "distribution/src/main/deploy/docker/compose.yaml",
            "distribution/src/main/deploy/kubernetes/lockstep.yaml")) {
      assertThat(
              JAR.matcher(Files.readString(ROOT.resolve(document)))
                  .results()
                  .map(found -> found.group(1)))
          .as(document)
          .isNotEmpty()
          .containsOnly(bom.group(3));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"plain-jdbc", "failover", "flyway"})
  void versionsInAnExampleAreThoseOfTheProject(String example) throws IOException {
    Map<String, String> managed = versions(Files.readString(ROOT.resolve("pom.xml")));
    managed.putAll(versions(Files.readString(ROOT.resolve("bom/pom.xml"))));
    Map<String, String> copied =
        versions(Files.readString(ROOT.resolve("examples").resolve(example).resolve("pom.xml")));
    assertThat(copied).isNotEmpty();
    assertThat(managed).containsAllEntriesOf(copied);
  }

  /** A reader of the other pages has today's version, and needs no history. */
  @Test
  void onlyUpgradingAndTheInternalsNameOldVersionsAndFormats() throws IOException {
    Pattern oldVersion = oldVersions();
    Path docs = ROOT.resolve("docs");
    List<Path> pages;
    try (Stream<Path> files = Files.walk(docs)) {
      pages =
          files
              .filter(file -> file.toString().endsWith(".md"))
              .filter(file -> !file.startsWith(docs.resolve("internals")))
              .filter(file -> !file.endsWith("UPGRADING.md") && !file.endsWith("OLD-VERSIONS.md"))
              // A measured figure names the version that it was measured with.
              .filter(file -> !file.endsWith("BENCHMARKS.md"))
              .toList();
    }
    List<String> found = new ArrayList<>();
    for (Path page : pages) {
      String text = Files.readString(page);
      Stream.of(oldVersion, DATA_FORMAT, OLD_DIALECT)
          .flatMap(pattern -> pattern.matcher(text).results())
          .forEach(match -> found.add(docs.relativize(page) + ": " + match.group()));
    }
    assertThat(pages).hasSizeGreaterThan(20);
    assertThat(found).isEmpty();
  }

  /** Matches the versions that the changelog lists, except the present one. */
  private static Pattern oldVersions() throws IOException {
    Matcher bom = ARTIFACT.matcher(Files.readString(ROOT.resolve("bom/pom.xml")));
    assertThat(bom.find()).isTrue();
    List<String> versions =
        RELEASE
            .matcher(Files.readString(ROOT.resolve("CHANGELOG.md")))
            .results()
            .map(heading -> heading.group(1))
            .filter(version -> !version.equals(bom.group(3)))
            .map(Pattern::quote)
            .toList();
    assertThat(versions).isNotEmpty();
    return Pattern.compile("(?<![\\d.])(" + String.join("|", versions) + ")(?!\\.?\\d)");
  }

  @Test
  void springBootIsOfOneVersion() throws IOException {
    Path pom = Path.of("spring-boot", "pom.xml");
    assertThat(properties(Files.readString(ROOT.resolve("examples").resolve(pom))))
        .containsEntry(
            "spring-boot.version",
            properties(Files.readString(ROOT.resolve("integrations").resolve(pom)))
                .get("spring-boot.version"));
  }

  private static Map<String, String> properties(String pom) {
    Map<String, String> properties = new HashMap<>(Map.of("project.version", "0.5.0"));
    Matcher found = PROPERTY.matcher(pom);
    while (found.find()) {
      properties.put(found.group(1), found.group(2));
    }
    return properties;
  }

  /** Returns a POM's versions by group and artifact, with properties replaced by their values. */
  private static Map<String, String> versions(String pom) {
    Map<String, String> properties = properties(pom);
    Map<String, String> versions = new HashMap<>();
    Matcher artifacts =
        ARTIFACT.matcher(pom.substring(pom.indexOf("<dependencies>"), pom.indexOf("</project>")));
    while (artifacts.find()) {
      String version = artifacts.group(3);
      versions.put(
          artifacts.group(1) + ":" + artifacts.group(2),
          version.startsWith("${")
              ? properties.get(version.substring(2, version.length() - 1))
              : version);
    }
    return versions;
  }

  @Test
  void driverClassIsTheOneThatTheManualNames() throws IOException {
    assertThat(Files.readString(ROOT.resolve("docs/reference/JDBC.md")))
        .contains("`dev.lockstep.jdbc.Driver`");
    assertThat(source("dev.lockstep.jdbc.Driver")).exists();
  }

  /** The options stand in the source of the main class, or beside it. */
  private static void requireOptions(String command, String starter) throws IOException {
    Matcher options = OPTION.matcher(command);
    if (!options.find()) {
      return;
    }
    Matcher mainClass = MAIN_CLASS.matcher(starter);
    assertThat(mainClass.find()).as("a main class in %s", starter).isTrue();
    Path source = source(mainClass.group());
    assertThat(source).exists();
    StringBuilder sources = new StringBuilder();
    try (Stream<Path> files = Files.walk(source.getParent())) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        sources.append(Files.readString(file));
      }
    }
    do {
      assertThat(sources).contains('"' + options.group() + '"');
    } while (options.find());
  }

  private static Path source(String className) throws IOException {
    Path relative = Path.of("src/main/java", className.replace('.', '/') + ".java");
    try (Stream<Path> modules = Files.list(ROOT);
        Stream<Path> examples = Files.list(ROOT.resolve("examples"))) {
      return Stream.concat(modules, examples)
          .map(module -> module.resolve(relative))
          .filter(Files::exists)
          .findFirst()
          .orElse(ROOT.resolve(relative));
    }
  }
}
