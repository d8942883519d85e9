package dev.lockstep.replica;

import dev.lockstep.jdbc.spi.LocalReplica;
import dev.lockstep.jdbc.spi.ReplicaProvider;
import java.nio.file.Path;

/** The entry point by which the driver opens replicas. Applications do not call this class. */
public final class FileReplicaProvider implements ReplicaProvider {
  /** Called by {@link java.util.ServiceLoader}. */
  public FileReplicaProvider() {}

  @Override
  public int version() {
    return VERSION;
  }

  @Override
  public LocalReplica open(Path directory, String feed, Source source) {
    return FileReplica.start(directory, feed, source);
  }
}
