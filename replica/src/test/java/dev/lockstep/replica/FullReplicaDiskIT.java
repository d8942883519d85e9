package dev.lockstep.replica;

import static dev.lockstep.replica.Replicas.connect;
import static dev.lockstep.replica.Replicas.execute;
import static dev.lockstep.replica.Replicas.localRows;
import static dev.lockstep.replica.Replicas.patiently;
import static dev.lockstep.replica.Replicas.rows;
import static dev.lockstep.replica.Replicas.status;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.lockstep.jdbc.spi.RemoteReason;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** An application whose replica and temporary files share a file system of 1 MiB. */
@EnabledOnOs(OS.LINUX)
@Tag("slow")
final class FullReplicaDiskIT extends ShopFixture {
  /** Mounts the small file system at $0, in a private namespace, and runs its arguments there. */
  private static final String SMALL_DISK =
      """
      exec unshare --map-root-user --mount sh -ec '
        mount -t tmpfs -o size=1m tmpfs "$0"
        SQLITE_TMPDIR="$0" exec "$@"' "$0" "$@"
      """;

  /** Sorts 8 MB, which exceeds a reader's cache. */
  private static final String LARGE_SORT =
      "SELECT a.id FROM product a, product b ORDER BY printf('%2000000d', a.id)";

  @Test
  void readsStayCorrectAndTheReplicaRecovers() throws Exception {
    String disk = Files.createDirectory(directory).toString();
    assumeTrue(
        new ProcessBuilder("sh", "-c", SMALL_DISK, disk, "true").start().waitFor() == 0,
        "this system does not allow mount namespaces");
    Path output = directory.resolveSibling("output.txt");
    Process application =
        Replicas.startProcess(
            List.of("sh", "-c", SMALL_DISK, disk), getClass(), output, replicaUrl);
    try {
      int exitCode = application.waitFor();
      assertThat(exitCode).as(Files.readString(output)).isZero();
    } finally {
      application.destroyForcibly().waitFor();
    }
  }

  /** The application. Takes the URL of its replica. */
  public static void main(String[] arguments) throws SQLException {
    try (Connection replica = connect(arguments[0])) {
      assertThat(localRows(replica, NAMES)).hasSize(2);
      assertThat(rows(replica, LARGE_SORT)).containsExactly("1", "1", "2", "2");
      assertThat(status(replica).remoteReads()).containsEntry(RemoteReason.ERROR, 0L);

      execute(replica, "UPDATE product SET name = printf('%900000d', id)");
      assertThat(rows(replica, "SELECT length(name) FROM product")).containsOnly("900000");
      patiently().until(() -> status(replica).problem().orElse("").contains("disk is full"));
      assertThat(status(replica).ready()).isFalse();

      execute(replica, "UPDATE product SET name = 'short'");
      assertThat(localRows(replica, NAMES)).containsExactly("short", "short");
    }
  }
}
