package dev.lockstep.web;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The scripts in {@code src/test/clients}, which use published clients unchanged. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LibsqlClientsIT {
  private static final String TOKEN = "admin:a";

  private ClientScripts scripts;
  private LocalCluster cluster;
  private WebPort port;

  @BeforeAll
  void start(@TempDir Path directory) throws Exception {
    scripts = ClientScripts.find();
    cluster = startCluster(directory);
    port = TestPorts.open(cluster);
    new WebClient(port.uri()).attempt("CREATE USER admin SUPERUSER PASSWORD 'a'");
  }

  @AfterAll
  void stop() {
    if (port != null) {
      port.close();
      cluster.close();
    }
  }

  LocalCluster startCluster(Path directory) throws Exception {
    return TestPorts.startCluster(directory, 1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"client", "drizzle", "kysely", "serverless", "native"})
  void scriptPasses(String script, @TempDir Path scratch) throws Exception {
    scripts.assertPasses(script, port, TOKEN, scratch);
  }
}
