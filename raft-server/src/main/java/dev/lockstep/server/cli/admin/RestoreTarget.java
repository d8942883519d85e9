package dev.lockstep.server.cli.admin;

import dev.lockstep.server.cli.common.ProgressLine;
import dev.lockstep.server.disk.TemporaryDirectory;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeStartException;
import dev.lockstep.server.node.admin.DatabaseUpload;
import dev.lockstep.server.node.runtime.NewCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;

/** What {@code lockstep restore} makes of the restored file. */
interface RestoreTarget {
  /** Creates the target, and returns a sentence that says so. */
  String create(NewCluster.Content content, ProgressLine progress)
      throws IOException, SQLException, NodeStartException;

  /** The data directory of a new cluster's first node. */
  record NewNode(NodeConfig config) implements RestoreTarget {
    @Override
    public String create(NewCluster.Content content, ProgressLine progress)
        throws IOException, SQLException, NodeStartException {

      NewCluster.create(
          config,
          file -> {
            content.write(file);
            progress.at("writing the node's data directory", "");
          });
      return "%s is node %s of cluster %s now"
          .formatted(config.dataDirectory(), config.node(), config.cluster());
    }
  }

  /** A new database of a running cluster. */
  record NewDatabase(DatabaseUpload upload, String formerName, String name)
      implements RestoreTarget {
    @Override
    public String create(NewCluster.Content content, ProgressLine progress)
        throws IOException, SQLException {
      try (TemporaryDirectory directory = TemporaryDirectory.create("lockstep-restore")) {
        // Ctrl-C must not leave a copy of the database behind.
        Thread cleanup = new Thread(directory::close, "lockstep-restore-end");
        Runtime.getRuntime().addShutdownHook(cleanup);
        try {
          Path file = directory.path().resolve("restored.db");
          content.write(file);
          upload.run(file, progress::bytes);
        } finally {
          Runtime.getRuntime().removeShutdownHook(cleanup);
        }
      }
      return name
          + " is a copy of "
          + formerName
          + " now"
          + (upload.isOpenToEverybody()
              ? " (open to everybody: the first database has no users)"
              : "");
    }
  }
}
