package dev.lockstep.server.log.entries;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A disk with a page cache, as hostile as a correct one may be. A power failure keeps any subset of
 * the sector writes and directory changes since their last sync. A failed sync loses sectors that
 * still look written, as in Linux.
 */
public final class SimulatedDisk implements Disk {
  private static final int SECTOR_BYTES = 512;

  private final Random random;
  private final Map<String, Content> names = new TreeMap<>();
  private final Map<String, Content> syncedNames = new TreeMap<>();
  private final List<Consumer<Map<String, Content>>> nameChanges = new ArrayList<>();
  private final Map<String, Integer> calls = new HashMap<>();
  private long callsUntilFailure = Long.MAX_VALUE;
  private boolean keepsFailing;
  private boolean spaceToSpare = true;
  private boolean full;
  private int openFiles;
  private long bytesRead;

  public SimulatedDisk(Random random) {
    this.random = random;
  }

  /** Opens a log with segments of a few sectors. */
  public EntryLog openLog(long appliedIndex) throws IOException {
    return EntryLog.open(this, appliedIndex, new SegmentSizes(2_048, 8_192), random::nextLong);
  }

  /**
   * Lets {@code count} calls succeed. Then the next call fails, or with {@code all} every later
   * one.
   */
  public synchronized void failAfter(long count, boolean all) {
    callsUntilFailure = count;
    keepsFailing = all;
  }

  public synchronized boolean hasFailed() {
    return callsUntilFailure < 0;
  }

  public void heal() {
    failAfter(Long.MAX_VALUE, false);
  }

  public synchronized int openFiles() {
    return openFiles;
  }

  synchronized long bytesRead() {
    return bytesRead;
  }

  synchronized int calls(String kind) {
    return calls.getOrDefault(kind, 0);
  }

  synchronized void spaceToSpare(boolean has) {
    spaceToSpare = has;
  }

  /** From now on, only sectors that have been written before can be written. */
  synchronized void fill() {
    full = true;
    spaceToSpare = false;
  }

  /** What a reader sees of a segment, to be looked at or damaged. */
  public synchronized byte[] bytesOf(long segment) {
    return names.get(Segment.nameOf(segment)).cached;
  }

  synchronized void losePower() {
    nameChanges.stream()
        .filter(change -> random.nextBoolean())
        .forEach(change -> change.accept(syncedNames));
    nameChanges.clear();
    names.clear();
    names.putAll(syncedNames);
    for (Content content : names.values()) {
      content.writeSomeBack();
      content.cached = content.stored.clone();
    }
  }

  private synchronized void call(String kind) throws IOException {
    calls.merge(kind, 1, Integer::sum);
    callsUntilFailure--;
    if (callsUntilFailure == -1 || (callsUntilFailure < 0 && keepsFailing)) {
      throw new IOException("simulated failure of " + kind);
    }
  }

  private void change(Consumer<Map<String, Content>> change) {
    change.accept(names);
    nameChanges.add(change);
  }

  @Override
  public synchronized List<String> list() throws IOException {
    call("list");
    return List.copyOf(names.keySet());
  }

  @Override
  public synchronized Handle open(String name) throws IOException {
    call("open");
    if (!names.containsKey(name)) {
      Content created = new Content();
      change(directory -> directory.put(name, created));
    }
    openFiles++;
    return new OpenFile(names.get(name));
  }

  @Override
  public synchronized void rename(String from, String to) throws IOException {
    call("rename");
    Content moved = names.get(from);
    if (moved == null) {
      throw new AssertionError(from + " does not exist");
    }
    change(directory -> {
      directory.values().remove(moved);
      directory.put(to, moved);
    });
  }

  @Override
  public synchronized void delete(String name) throws IOException {
    call("delete");
    change(directory -> directory.remove(name));
  }

  @Override
  public synchronized void syncDirectory() throws IOException {
    call("syncDirectory");
    nameChanges.clear();
    syncedNames.clear();
    syncedNames.putAll(names);
  }

  @Override
  public synchronized boolean hasSpaceToSpare() {
    return spaceToSpare;
  }

  private final class Content {
    byte[] cached = new byte[0];
    byte[] stored = new byte[0];
    final BitSet allocatedBytes = new BitSet();

    /** The pending writes. Each writes one version of one sector. */
    final List<Runnable> dirty = new ArrayList<>();

    void write(int position, byte[] bytes, int length) {
      if (position + length > cached.length) {
        cached = Arrays.copyOf(cached, position + length);
      }
      System.arraycopy(bytes, 0, cached, position, length);
      allocatedBytes.set(position, position + length);
      for (int at = position - position % SECTOR_BYTES;
          at < position + length;
          at += SECTOR_BYTES) {
        int start = at;
        byte[] sector = Arrays.copyOfRange(cached, start, start + SECTOR_BYTES);
        dirty.add(() -> store(start, sector));
      }
    }

    private void store(int start, byte[] sector) {
      if (start < stored.length) {
        System.arraycopy(sector, 0, stored, start, Math.min(SECTOR_BYTES, stored.length - start));
      }
    }

    void writeSomeBack() {
      writeBack(random.nextInt(5) / 4.0);
    }

    void writeBack(double share) {
      if (stored.length != cached.length && random.nextDouble() < share) {
        stored = Arrays.copyOf(stored, cached.length);
      }
      dirty.stream().filter(sector -> random.nextDouble() < share).forEach(Runnable::run);
      dirty.clear();
    }
  }

  private final class OpenFile implements Handle {
    private final Content content;
    private boolean closed;

    OpenFile(Content content) {
      this.content = content;
    }

    private void use(String kind) throws IOException {
      if (closed) {
        throw new AssertionError(kind + " of a closed file");
      }
      call(kind);
    }

    @Override
    public long length() throws IOException {
      use("length");
      return content.cached.length;
    }

    @Override
    public void setLength(long length) throws IOException {
      use("setLength");
      content.cached = Arrays.copyOf(content.cached, (int) length);
    }

    @Override
    public void read(long position, byte[] bytes, int offset, int length) throws IOException {
      use("read");
      bytesRead += length;
      System.arraycopy(content.cached, (int) position, bytes, offset, length);
    }

    @Override
    public void write(long position, byte[] bytes, int length) throws IOException {
      if (full && content.allocatedBytes.nextClearBit((int) position) < position + length) {
        throw new IOException("No space left on device");
      }
      try {
        use("write");
      } catch (IOException e) {
        content.write((int) position, bytes, random.nextInt(length + 1));
        throw e;
      }
      content.write((int) position, bytes, length);
    }

    @Override
    public void sync() throws IOException {
      try {
        use("sync");
      } catch (IOException e) {
        // If all calls fail, the process has died before this one, and its pages are still dirty.
        if (!keepsFailing) {
          content.writeSomeBack();
        }
        throw e;
      }
      content.writeBack(1);
    }

    @Override
    public void close() {
      synchronized (SimulatedDisk.this) {
        openFiles -= closed ? 0 : 1;
        closed = true;
      }
    }
  }
}
