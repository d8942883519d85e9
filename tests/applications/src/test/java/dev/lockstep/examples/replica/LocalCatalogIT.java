package dev.lockstep.examples.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.LocalCluster;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class LocalCatalogIT {
  @Test
  void programReadsLocallyAndSeesItsOwnWrite(@TempDir Path directory) throws Exception {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    try (LocalCluster cluster = LocalCluster.start(directory, 1)) {
      LocalCatalog.run(
          cluster.jdbcUrl()
              + "?isolation=serializable"
              + "&connectTimeout=3m&loginTimeout=3m&maxStaleness=10m&replicaIdleTimeout=0",
          directory.resolve("replica").toString(),
          new PrintStream(output, true, StandardCharsets.UTF_8));
    }

    assertThat(output.toString(StandardCharsets.UTF_8))
        .contains("the price is 12.49")
        .containsPattern("Local reads of .product.: [1-9]");
  }
}
