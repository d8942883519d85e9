package dev.lockstep.web;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;

/** The same scripts in SQLite's mode, for which these clients were written. */
final class SqliteModeClientsIT extends LibsqlClientsIT {
  @Override
  LocalCluster startCluster(Path directory) throws Exception {
    return TestPorts.startInSqliteMode(directory);
  }
}
