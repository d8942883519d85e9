package dev.lockstep.server.backup;

import dev.lockstep.server.store.DirectoryStore;
import dev.lockstep.server.store.ObjectStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** A directory that takes nothing for a while. Safe for use by several threads. */
final class RefusingStore implements ObjectStore {
  private final ObjectStore files;
  private volatile boolean refuses;
  private final AtomicLong bytesPut = new AtomicLong();

  RefusingStore(Path directory) {
    this.files = new DirectoryStore(directory);
  }

  void refuse(boolean refuse) {
    refuses = refuse;
  }

  /** Of all files that were ever put there. */
  long bytesPut() {
    return bytesPut.get();
  }

  @Override
  public List<String> list(String beginning) throws IOException {
    return files.list(beginning);
  }

  @Override
  public void put(String name, Path file) throws IOException {
    if (refuses) {
      throw new IOException("refused");
    }
    bytesPut.addAndGet(Files.size(file));
    files.put(name, file);
  }

  @Override
  public void get(String name, Path file) throws IOException {
    files.get(name, file);
  }

  @Override
  public void remove(String name) throws IOException {
    files.remove(name);
  }

  @Override
  public void close() {
    files.close();
  }
}
