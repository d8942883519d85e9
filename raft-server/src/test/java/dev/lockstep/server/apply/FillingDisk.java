package dev.lockstep.server.apply;

import dev.lockstep.server.disk.FileOperations;
import dev.lockstep.server.state.SessionLimits;
import dev.lockstep.server.state.StateOptions;
import java.io.IOException;
import java.nio.file.Path;

/** A disk that is full when it is told so, and a replica on it. */
public final class FillingDisk extends FileOperations {
  private volatile boolean full;

  public void fill() {
    full = true;
  }

  public Replica openReplica(StateOptions options) {
    return Replica.open(options, this, SessionLimits.DEFAULT);
  }

  @Override
  public long usableBytes(Path directory) throws IOException {
    return full ? 0 : super.usableBytes(directory);
  }
}
