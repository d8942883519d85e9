package dev.lockstep.server.state;

import dev.lockstep.server.disk.FileOperations;
import dev.lockstep.server.disk.TransferThrottle;
import java.io.IOException;
import java.nio.file.Path;

/** A disk whose process dies before an operation: after a given number of them nothing happens. */
public final class CrashingDisk extends FileOperations {
  private int operationsLeft;

  public CrashingDisk(int operations) {
    this.operationsLeft = operations;
  }

  /** The process is gone. */
  public static final class Crash extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  private void operation() {
    if (operationsLeft == 0) {
      throw new Crash();
    }
    operationsLeft--;
  }

  @Override
  public void makeDirectory(Path directory) throws IOException {
    operation();
    super.makeDirectory(directory);
  }

  @Override
  public void copy(Path from, Path to, TransferThrottle pace) throws IOException {
    operation();
    super.copy(from, to, pace);
  }

  @Override
  public void force(Path path) throws IOException {
    operation();
    super.force(path);
  }

  @Override
  public void rename(Path from, Path to) throws IOException {
    operation();
    super.rename(from, to);
  }

  @Override
  public void delete(Path path) throws IOException {
    operation();
    super.delete(path);
  }
}
