package dev.lockstep.server.confirm;

import dev.lockstep.server.disk.AtomicFile;
import dev.lockstep.server.disk.Fsync;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Appends votes to a file beside the state directory, where they outlive a lost commit or a
 * replaced state. A record has an index, a vote and a CRC-32C. The record with index 0 holds {@link
 * #forgottenUpTo}. Thread-safe.
 */
public final class VoteLog implements Votes {
  private static final Logger LOG = LoggerFactory.getLogger(VoteLog.class);

  /** How many votes on applied entries are kept at least, for members that are behind. */
  static final int KEPT = 1 << 15;

  private static final int RECORD_BYTES = 20;
  private static final long FORGOTTEN = 0;

  private final Path file;
  private final LongSupplier applied;
  private NavigableMap<Long, Long> records = new TreeMap<>();

  /** The size of the file's valid part; 0 if the file must be written anew. */
  private long size;

  private boolean failing;

  /**
   * Reads the votes, up to a torn write.
   *
   * @param applied gives the index of the last applied entry
   */
  public VoteLog(Path state, LongSupplier applied) throws IOException {
    this.file = state.resolveSibling(state.getFileName() + ".votes");
    this.applied = applied;
    if (Files.notExists(file)) {
      return;
    }
    // The last fsync may be missing, or have failed. Only writing again makes the next one count.
    ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file));
    write(file, 0, bytes.duplicate());
    Fsync.force(file.toAbsolutePath().getParent());
    while (bytes.remaining() >= RECORD_BYTES) {
      long index = bytes.getLong();
      long vote = bytes.getLong();
      if (checksumBefore(bytes) != bytes.getInt()) {
        break;
      }
      records.put(index, vote);
    }
  }

  @Override
  public synchronized NavigableMap<Long, Long> between(long first, long last) {
    return last < first ? new TreeMap<>() : new TreeMap<>(records.subMap(first, true, last, true));
  }

  @Override
  public synchronized long forgottenUpTo() {
    return records.getOrDefault(FORGOTTEN, 0L);
  }

  @Override
  public synchronized boolean store(Map<Long, Long> votes) {
    long end = size;
    size = 0;
    try {
      if (end == 0 || records.size() / KEPT != (records.size() + votes.size()) / KEPT) {
        rewrite(votes);
      } else {
        write(file, end, votes);
        records.putAll(votes);
        size = end + (long) RECORD_BYTES * votes.size();
      }
      failing = false;
      return true;
    } catch (IOException e) {
      if (!failing) {
        LOG.warn("{} cannot be written: {}", file, e.toString());
      }
      failing = true;
      return false;
    }
  }

  private void rewrite(Map<Long, Long> added) throws IOException {
    NavigableMap<Long, Long> next = new TreeMap<>(records);
    next.putAll(added);
    NavigableMap<Long, Long> old = next.subMap(FORGOTTEN, false, applied.getAsLong(), true);
    for (int excess = old.size() - KEPT; excess > 0; excess--) {
      next.merge(FORGOTTEN, old.pollFirstEntry().getKey(), Math::max);
    }
    Path temporary = file.resolveSibling(file.getFileName() + ".new");
    Files.deleteIfExists(temporary);
    write(temporary, 0, next);
    AtomicFile.move(temporary, file);
    records = next;
    size = (long) RECORD_BYTES * next.size();
  }

  private static void write(Path target, long position, Map<Long, Long> votes) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(RECORD_BYTES * votes.size());
    votes.forEach(
        (index, vote) -> bytes.putLong(index).putLong(vote).putInt(checksumBefore(bytes)));
    write(target, position, bytes.flip());
  }

  private static void write(Path target, long position, ByteBuffer bytes) throws IOException {
    try (FileChannel channel =
        FileChannel.open(target, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      while (bytes.hasRemaining()) {
        channel.write(bytes, position + bytes.position());
      }
      channel.force(false);
    }
  }

  private static int checksumBefore(ByteBuffer bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes.array(), bytes.position() - 2 * Long.BYTES, 2 * Long.BYTES);
    return (int) crc.getValue();
  }
}
