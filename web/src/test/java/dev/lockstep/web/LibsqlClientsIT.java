package dev.lockstep.web;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The scripts in {@code src/test/clients}, which use published clients unchanged. */
@Tag("slow")
class LibsqlClientsIT {
  private static final String TOKEN = "admin:a";

  private static ClientScripts scripts;
  private static LocalCluster cluster;
  private static WebPort port;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    scripts = ClientScripts.find();
    cluster = TestPorts.startCluster(directory, 1);
    port = TestPorts.open(cluster);
    new WebClient(port.uri()).attempt("CREATE USER admin SUPERUSER PASSWORD 'a'");
  }

  @AfterAll
  static void stop() {
    if (port != null) {
      port.close();
      cluster.close();
    }
  }

  static WebClient admin() {
    return new WebClient(port.uri()).as(TOKEN);
  }

  @ParameterizedTest
  @ValueSource(strings = {"client", "drizzle", "kysely", "serverless", "native"})
  void scriptPasses(String script, @TempDir Path scratch) throws Exception {
    scripts.assertPasses(script, port, TOKEN, scratch);
  }
}
