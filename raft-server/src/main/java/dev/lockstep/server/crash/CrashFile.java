package dev.lockstep.server.crash;

import dev.lockstep.server.disk.MappedLongs;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A memory-mapped file with a slot for each running piece of work. The slots outlive the process,
 * and the next process keeps them as its suspects. The file is never fsynced: after a power failure
 * it shows some earlier moment, which is no worse than a kill by chance. Thread-safe.
 */
final class CrashFile implements AutoCloseable {
  static final int NO_SLOT = -1;

  private static final Logger LOG = LoggerFactory.getLogger(CrashFile.class);
  private static final int SLOTS = 256;

  /** The limit of suspects from one crash, so that they do not displace those of earlier ones. */
  private static final int NEW_SUSPECTS_MAX = 32;

  /** The state of a used slot. It is also the version of the layout: other values mean free. */
  private static final long USED = 0x4c53_5255_4e00_0001L;

  /** Follows a name that does not fill its slot. */
  private static final long END_OF_NAME = 0;

  // Offsets in a slot.
  private static final int STATE = 0;
  private static final int RESTART = 8;
  private static final int STATEMENT = 16;
  private static final int ROW = 24;
  private static final int REQUEST = 32;
  private static final int BEGUN = 40;
  private static final int FAMILIAR = 48;
  private static final int NAME = 56;
  private static final int SLOT_BYTES = NAME + StatementNames.NAME_BYTES;

  private final Path path;

  /** The mapped file, or null if it could not be opened. */
  private final MappedLongs values;

  private final BitSet used = new BitSet(SLOTS);

  /** The name that each slot holds, so that it is not written again. */
  private final StatementNames.Name[] names = new StatementNames.Name[SLOTS];

  private final Map<Integer, Suspect> suspectsBySlot = new ConcurrentHashMap<>();
  private boolean closed;

  /** Opens or creates the file. If that fails, as on a full disk, nothing is recorded. */
  CrashFile(Path path) {
    this.path = path;
    this.values = map(path);
    this.closed = values == null;
  }

  private static MappedLongs map(Path path) {
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
      if (file.length() != SLOTS * SLOT_BYTES) {
        // Write all blocks now: a write to a mapped hole would fail on a full disk.
        file.setLength(0);
        file.write(new byte[SLOTS * SLOT_BYTES]);
      }
      return new MappedLongs(file.getChannel());
    } catch (IOException e) {
      LOG.warn("a statement that crashes this process will not be named: {}", e.toString());
      return null;
    }
  }

  /** Returns the suspects that earlier processes have left. Call before {@link #occupy}. */
  synchronized List<Suspect> takeOver(String node, long nowMillis) {
    for (int slot = 0; slot < SLOTS && !closed; slot++) {
      if (get(slot, STATE) == USED) {
        if (get(slot, RESTART) == 0) {
          put(slot, RESTART, nowMillis);
        }
        used.set(slot);
        suspectsBySlot.put(slot, read(slot, node));
      }
    }
    // A crash counts once against a piece of work, however many clients were running it.
    Set<List<Object>> counted = new HashSet<>();
    retain(suspect -> counted.add(List.of(suspect.work(), suspect.restartMillis())));
    List<Suspect> surplus =
        suspectsBySlot.values().stream()
            .filter(suspect -> suspect.restartMillis() == nowMillis)
            .sorted(Comparator.comparing(Suspect::familiar).thenComparingLong(Suspect::begunMillis))
            .skip(NEW_SUSPECTS_MAX)
            .toList();
    retain(suspect -> !surplus.contains(suspect));
    return List.copyOf(suspectsBySlot.values());
  }

  /**
   * Erases the suspects that are not wanted. Takes the lock only to erase one, because the node's
   * timer must not wait for a write that a stalled disk holds up.
   */
  void retain(Predicate<Suspect> wanted) {
    for (Map.Entry<Integer, Suspect> each : List.copyOf(suspectsBySlot.entrySet())) {
      if (!wanted.test(each.getValue()) && suspectsBySlot.remove(each.getKey()) != null) {
        free(each.getKey());
      }
    }
  }

  /** Records running work. Returns its slot, or {@link #NO_SLOT} if there is none. */
  synchronized int occupy(Run run) {
    int slot = used.nextClearBit(0);
    if (closed || slot >= SLOTS) {
      return NO_SLOT;
    }
    used.set(slot);
    // Taking the lock of the values once makes their own locking cheap.
    synchronized (values) {
      write(slot, run);
    }
    // The state comes last, so that a crash leaves no half-written slot.
    put(slot, STATE, USED);
    return slot;
  }

  synchronized void free(int slot) {
    put(slot, STATE, 0);
    used.clear(slot);
  }

  private void write(int slot, Run run) {
    put(slot, RESTART, 0);
    put(slot, STATEMENT, run.work.statement());
    put(slot, ROW, run.work.row());
    put(slot, REQUEST, run.request);
    put(slot, BEGUN, run.begunMillis);
    put(slot, FAMILIAR, run.isFamiliar() ? 1 : 0);
    if (names[slot] != run.name) {
      names[slot] = run.name;
      ByteBuffer name = ByteBuffer.wrap(run.name.bytes);
      for (int offset = NAME; offset < SLOT_BYTES; offset += Long.BYTES) {
        long part = name.getLong();
        put(slot, offset, part);
        if (part == END_OF_NAME) {
          break;
        }
      }
    }
  }

  private Suspect read(int slot, String node) {
    ByteBuffer name = ByteBuffer.allocate(StatementNames.NAME_BYTES);
    for (int offset = NAME;
        offset < SLOT_BYTES && get(slot, offset) != END_OF_NAME;
        offset += Long.BYTES) {
      name.putLong(get(slot, offset));
    }
    return new Suspect(
        node,
        get(slot, RESTART),
        new Work(get(slot, STATEMENT), get(slot, ROW)),
        get(slot, REQUEST),
        get(slot, BEGUN),
        get(slot, FAMILIAR) != 0,
        StatementNames.decode(name.array()));
  }

  private long get(int slot, int offset) {
    return values.getLong(slot * SLOT_BYTES + offset);
  }

  private void put(int slot, int offset, long value) {
    values.putLong(slot * SLOT_BYTES + offset, value);
  }

  /** Deletes the file, because an orderly stop is no crash. Idempotent. */
  @Override
  public synchronized void close() {
    if (closed) {
      return;
    }
    closed = true;
    values.close();
    try {
      Files.deleteIfExists(path);
    } catch (IOException e) {
      LOG.debug("{} was not deleted", path, e);
    }
  }
}
