package dev.lockstep.server.cli.admin;

import dev.lockstep.server.disk.TemporaryDirectory;
import java.io.IOException;
import java.nio.file.Path;

/** A temporary directory for restored files, which not even Ctrl-C leaves behind. */
final class RestoreDirectory implements AutoCloseable {
  private final TemporaryDirectory directory;
  private final Thread cleanup;

  RestoreDirectory() throws IOException {
    directory = TemporaryDirectory.create("lockstep-restore");
    cleanup = new Thread(directory::close, "lockstep-restore-end");
    Runtime.getRuntime().addShutdownHook(cleanup);
  }

  Path file() {
    return directory.path().resolve("restored.db");
  }

  @Override
  public void close() {
    directory.close();
    Runtime.getRuntime().removeShutdownHook(cleanup);
  }
}
