package dev.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.lockstep.cli.Installation.Run;
import dev.lockstep.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** As in a container with a read-only root and one volume: no temporary files, and no home. */
@EnabledOnOs(OS.LINUX)
@Tag("slow")
final class ReadOnlySystemIT {
  /** Runs its arguments where only $0 can be written of all that Java and SQLite would try. */
  private static final String CONFINED =
      """
      exec unshare --map-root-user --mount sh -ec '
        mount --bind "$0" "$0"
        for each in /tmp /var/tmp /usr/tmp; do
          [ -d $each ] || continue
          mount --rbind $each $each
          mount -o remount,bind,ro $each
        done
        cd /tmp
        unset TMPDIR SQLITE_TMPDIR
        JAVA_OPTS="$JAVA_OPTS -Xmx256m -Duser.home=/tmp" exec "$@"' "$0" "$@"
      """;

  /** Runs its arguments with 1 MiB for SQLite's temporary files, in $0. */
  private static final String CRAMPED =
      """
      exec unshare --map-root-user --mount sh -ec '
        mount -t tmpfs -o size=1m tmpfs "$0"
        SQLITE_TMPDIR="$0" JAVA_OPTS="$JAVA_OPTS -Xmx256m" exec "$@"' "$0" "$@"
      """;

  /** Needs more than a reader's cache, and so a temporary file. */
  private static final String LARGE_SORT =
      """
      WITH RECURSIVE s(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM s LIMIT 8000)
      SELECT count(DISTINCT printf('%02000d', i)) AS n FROM s
      """;

  @TempDir private Path directory;

  private Installation installation;
  private String lockstep;
  private List<Integer> ports;
  private String address;

  @BeforeEach
  void install() throws Exception {
    assumeTrue(run("true").exitCode() == 0, "mount namespaces cannot be made here");
    installation = Installation.unpack(directory).withQuickJava();
    lockstep = installation.program().toString();
    ports = FreePorts.find(2);
    address = "127.0.0.1:" + ports.get(1);
  }

  private Process startNode(String script, Path place) throws IOException {
    ProcessBuilder start =
        new ProcessBuilder(
                "sh",
                "-c",
                script,
                place.toString(),
                lockstep,
                "start",
                "--data",
                directory + "/data")
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("node.log").toFile());
    start.environment().putAll(installation.environment());
    start.environment().put("LOCKSTEP_CLUSTER", "demo");
    start.environment().put("LOCKSTEP_NODE", "n1");
    start
        .environment()
        .put("LOCKSTEP_MEMBERS", "n1=127.0.0.1:" + ports.get(0) + ":" + ports.get(1));
    return start.start();
  }

  private void awaitServing(Process node) {
    Path log = directory.resolve("node.log");
    await()
        .atMost(Duration.ofMinutes(5))
        .until(() -> !node.isAlive() || Files.readString(log).contains("serves database"));
  }

  @Test
  void queryWithoutRoomForItsTemporaryFilesFailsAlone() throws Exception {
    Process node = startNode(CRAMPED, Files.createDirectory(directory.resolve("small")));
    try {
      awaitServing(node);
      assertThat(installation.lockstep("sql", address, "-c", LARGE_SORT).err())
          .contains("more room for temporary files");
      assertSucceeds(installation.lockstep("sql", address, "-c", "SELECT 1"));
    } finally {
      node.destroyForcibly().waitFor();
    }
  }

  @Test
  void nodeAndCommandsNeedNothingButTheirVolume() throws Exception {
    Process node = startNode(CONFINED, directory);
    try {
      awaitServing(node);

      Run sorted = installation.lockstep("sql", address, "--format", "csv", "-c", LARGE_SORT);
      assertSucceeds(sorted);
      assertThat(sorted.out().lines()).containsExactly("n", "8000");

      String backup = directory + "/shop.db";
      assertSucceeds(run(lockstep, "backup", address, backup));
      assertSucceeds(run(lockstep, "restore", "--verify", backup));
    } finally {
      node.destroyForcibly().waitFor();
    }
    assertSucceeds(run(lockstep, "recover", "--data", directory + "/data"));
  }

  private static void assertSucceeds(Run run) {
    assertThat(run.exitCode()).as(run.err()).isZero();
  }

  private Run run(String... command) throws Exception {
    return Installation.run(directory, Map.of("JAVA_HOME", QuickJava.home()), confined(command));
  }

  private String[] confined(String... command) {
    List<String> all = new ArrayList<>(List.of("sh", "-c", CONFINED, directory.toString()));
    all.addAll(List.of(command));
    return all.toArray(String[]::new);
  }
}
