package dev.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A reader of the distribution does not need the source code. */
final class DistributionContentIT {
  private static final Pattern OWN_ARTIFACT = Pattern.compile("<artifactId>(lockstep-[a-z-]+)<");

  @TempDir private static Path directory;
  private static Path home;
  private static String version;

  @BeforeAll
  static void unpack() throws Exception {
    home = Installation.unpack(directory).home();
    version = home.getFileName().toString().substring("lockstep-".length());
  }

  @Test
  void readmeLeadsToTheDriverAndTheFilesForTools() {
    assertThat(ManualPage.read(home.resolve("README.md")).links())
        .contains(
            "driver/lockstep-jdbc-" + version + ".jar",
            "docs/tools/dbeaver/drivers.xml",
            "docs/monitoring/alerts.yml",
            "docs/README.md");
  }

  @Test
  void allLinksLeadToFilesAndHeadingsOfTheDistribution() throws IOException {
    List<ManualPage> pages;
    try (Stream<Path> files = Files.walk(home)) {
      pages = files.filter(file -> file.toString().endsWith(".md")).map(ManualPage::read).toList();
    }
    assertThat(pages).flatExtracting(ManualPage::links).hasSizeGreaterThan(100);
    for (ManualPage page : pages) {
      assertThat(page.links())
          .as("%s", page.file())
          .allMatch(link -> staysInDistribution(page, link));
    }
  }

  private static boolean staysInDistribution(ManualPage page, String link) {
    String[] parts = link.split("#", 2);
    Path target = parts[0].isEmpty() ? page.file() : page.file().resolveSibling(parts[0]);
    return target.normalize().startsWith(home)
        && Files.exists(target)
        && (parts.length == 1 || ManualPage.read(target).anchors().contains(parts[1]));
  }

  @Test
  void repositoryHasEveryArtifactOfTheBomWithItsParent() throws IOException {
    List<String> artifacts =
        namedIn("lockstep-bom").filter(name -> !name.equals("lockstep-bom")).toList();

    assertThat(artifacts).contains("lockstep-flyway", "lockstep-spring-boot-starter");
    for (String artifact : artifacts) {
      assertThat(published(artifact, "jar")).isNotEmptyFile();
      assertThat(published(artifact, "jar.sha1")).isNotEmptyFile();
      // A POM names its parent first, if it has one.
      assertThat(namedIn(artifact).limit(2))
          .contains(artifact)
          .allMatch(name -> Files.exists(published(name, "pom")));
    }
    assertThat(published("lockstep-jdbc", "pom")).content().doesNotContain("<dependency>");
  }

  private static Stream<String> namedIn(String artifact) throws IOException {
    String pom = Files.readString(published(artifact, "pom"));
    return OWN_ARTIFACT.matcher(pom).results().map(found -> found.group(1));
  }

  private static Path published(String artifact, String type) {
    return home.resolve(
        "repository/dev/lockstep/%1$s/%2$s/%1$s-%2$s.%3$s".formatted(artifact, version, type));
  }

  @Test
  void deploymentFilesLeaveTheModeAndTheSqlToTheDefaults() {
    for (String file :
        List.of("docker/Dockerfile", "docker/compose.yaml", "kubernetes/lockstep.yaml")) {
      assertThat(home.resolve("deploy/" + file)).content().doesNotContain("SQL_MODE", "dialect");
    }
  }
}
