package dev.lockstep.server.node.repair;

import dev.lockstep.server.apply.Replica;
import dev.lockstep.server.log.LogStatus;
import dev.lockstep.server.log.ReplicatedLog;
import dev.lockstep.server.log.jraft.storage.EngineStorage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Notices that an open copy has lost files. A process can go on writing to a deleted file, so
 * nothing else would show that before the next start. Confined to the thread that runs it.
 */
public final class FileCheck implements Runnable {
  public static final long INTERVAL_MILLIS = 1_000;

  private final Path logDirectory;
  private final ReplicatedLog log;
  private final Replica replica;
  private final Consumer<String> whenLogIsLost;

  /** Whether the previous check has missed a file. */
  private boolean suspicious;

  private boolean reported;

  /**
   * Creates the check of one opening of a copy.
   *
   * @param whenLogIsLost is told the reason once, and must not block
   */
  public FileCheck(
      Path logDirectory, ReplicatedLog log, Replica replica, Consumer<String> whenLogIsLost) {
    this.logDirectory = logDirectory;
    this.log = log;
    this.replica = replica;
    this.whenLogIsLost = whenLogIsLost;
  }

  /** Acts at the second look, because files may be in the middle of being replaced or deleted. */
  @Override
  public void run() {
    Optional<String> loss = lossOfLog();
    Path state = replica.currentFile();
    boolean confirms = suspicious;
    suspicious = loss.isPresent() || (replica.fault().isEmpty() && Files.notExists(state));
    if (!suspicious || !confirms || reported) {
      return;
    }
    if (loss.isPresent()) {
      reported = true;
      whenLogIsLost.accept(loss.get());
      return;
    }
    try {
      // The rebuild measures this directory, and sets it aside.
      Files.createDirectories(state.getParent());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    replica.condemn("the database file " + state + " is missing");
  }

  private Optional<String> lossOfLog() {
    LogStatus status = log.status();
    Map<String, String> values = new HashMap<>();
    if (status.role() == LogStatus.Role.STOPPED) {
      log.describe(values);
    }
    return EngineStorage.lossIn(values.get("log.failure"))
        .or(() -> replica.fault().flatMap(EngineStorage::lossIn))
        .or(() -> EngineStorage.missingIn(logDirectory, status.term() > 0));
  }
}
