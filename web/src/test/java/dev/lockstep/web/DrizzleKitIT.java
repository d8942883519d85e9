package dev.lockstep.web;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real drizzle-kit, against a database in SQLite's mode. */
@Tag("slow")
final class DrizzleKitIT {
  @Test
  void pushMigrateAndPullKeepAllRows(@TempDir Path data, @TempDir Path project) throws Exception {
    ClientScripts scripts = ClientScripts.find();
    try (LocalCluster cluster = TestPorts.startInSqliteMode(data);
        WebPort port = TestPorts.open(cluster)) {
      scripts.assertPasses("drizzle-kit", port, "any:body", project);
    }
  }
}
