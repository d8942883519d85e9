package dev.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.lockstep.server.node.directory.DatabaseDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the {@code bash} blocks of CONTAINERS.md with {@link SimulatedContainers}. No container
 * runs.
 */
@Tag("slow")
@Tag("release")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs more loopback addresses than 127.0.0.1")
final class ContainersPageIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final String TIMEOUTS = "connectTimeout=5m&loginTimeout=5m&failoverTimeout=5m";
  private static final Pattern BLOCK = Pattern.compile("```bash\n(.*?)```", Pattern.DOTALL);

  private static final String STATUS = "admin status\n";

  @TempDir private Path directory;
  private SimulatedContainers containers;
  private BashSession shell;

  @BeforeEach
  void openShell() throws IOException {
    Path home = Files.createDirectory(directory.resolve("lockstep-0.5.0"));
    Files.createSymbolicLink(home.resolve("deploy"), ContainerSpec.DEPLOY);
    containers = new SimulatedContainers(directory.resolve("containers"));
    shell = new BashSession(directory, PATIENCE);
    run(containers.shellSetup());
  }

  @AfterEach
  void stop() {
    shell.close();
    containers.close();
  }

  @Test
  void podsFormASecureClusterAndOneReturnsFromAnEmptyVolume() throws Exception {
    List<String> blocks = blocksOf("Kubernetes");
    run(blocks.get(0));
    start(ContainerSpec.pods(containers.secrets(), containers.volumes()));
    setUp(blocks.subList(1, blocks.size()), "lockstep-0");
    repeat("echo 'CREATE DATABASE IF NOT EXISTS orders' | admin sql\n", "");

    Path volume = containers.volumes().resolve("data-lockstep-2");
    containers.kill("lockstep-2");
    MoreFiles.deleteDirectoryContents(volume, RecursiveDeleteOption.ALLOW_INSECURE);
    containers.start("lockstep-2");
    run("kubectl wait --for=condition=Ready\n");

    assertThat(volume.resolve("shop/state")).isNotEmptyDirectory();
    assertThat(DatabaseDirectories.find(volume, "orders")).isPresent();
  }

  @Test
  void servicesOfComposeFormASecureCluster() throws Exception {
    List<String> blocks = blocksOf("Docker Compose");
    run(blocks.get(0));
    start(ContainerSpec.services(directory, containers.volumes()));

    setUp(blocks.subList(1, blocks.size()), "db1");
  }

  /** Returns when all containers wait for their cluster to be founded. */
  private void start(List<ContainerSpec> specs) throws IOException {
    containers.start(specs);
    for (ContainerSpec spec : specs) {
      Path log = containers.log(spec.name());
      await()
          .atMost(PATIENCE)
          .untilAsserted(() -> assertThat(log).content().contains("has no data, and waits"));
    }
  }

  /** Runs the blocks that found the cluster and create its users. */
  private void setUp(List<String> blocks, String founder) throws IOException {
    for (String block : blocks) {
      run(block.replace(STATUS, ""));
    }
    repeat(STATUS, "one node may fail");
    assertThat(shell.output()).contains("SQL mode: standard");
    assertThat(containers.log(founder)).content().contains("the web port is at https://");
    Path archive = containers.volumes().resolve("archive/shop");
    await().atMost(PATIENCE).untilAsserted(() -> assertThat(archive).isNotEmptyDirectory());
  }

  /** Repeats a command that fails while a leader is elected, or a node is slow to answer. */
  private void repeat(String command, String output) {
    await()
        .atMost(PATIENCE)
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofSeconds(3))
        .untilAsserted(() -> {
          run(command);
          assertThat(shell.output()).contains(output);
        });
  }

  private void run(String commands) throws IOException {
    boolean succeeded = shell.run(commands);
    assertThat(succeeded).as("%s%s", commands, shell.output()).isTrue();
  }

  /** Returns the blocks of a section. Only the driver's timeouts differ from the page. */
  private static List<String> blocksOf(String heading) throws IOException {
    String page = Files.readString(Path.of("../docs/operations/CONTAINERS.md"));
    int start = page.indexOf("\n## " + heading);
    String section =
        page.substring(start, page.indexOf("\n## ", start + 1))
            .replace(":7400 \\", ":7400\"$([ $1 != sql ] || echo '?" + TIMEOUTS + "')\" \\");
    return BLOCK.matcher(section).results().map(block -> block.group(1)).toList();
  }
}
