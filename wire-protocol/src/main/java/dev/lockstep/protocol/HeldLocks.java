package dev.lockstep.protocol;

import java.util.ArrayList;
import java.util.List;

/**
 * The named locks on which a write relies. Replicas store the write only if its session still has
 * them all. Needs protocol version 7, and data format {@link Advisory#FORMAT}.
 */
public record HeldLocks(List<String> names) {
  public static final HeldLocks NONE = new HeldLocks(List.of());

  /** The vendor code, with SQLSTATE 08006, for a write whose session has lost one of its locks. */
  public static final int LOST = 80_061;

  /** A database has no more locks than this. */
  private static final int COUNT_MAX = 10_000;

  public HeldLocks {
    names = List.copyOf(names);
  }

  public boolean isEmpty() {
    return names.isEmpty();
  }

  /** Writes nothing if there are no locks, so the caller must say whether any follow. */
  public void encode(WireWriter out) {
    if (!isEmpty()) {
      out.writeVarInt(names.size());
      names.forEach(out::writeString);
    }
  }

  /** Reads at least one lock. */
  public static HeldLocks decode(WireReader in) {
    int count = in.readCount(COUNT_MAX, "locks");
    if (count == 0) {
      throw new ProtocolException("an empty list of locks");
    }
    List<String> names = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      names.add(in.readString(Limits.NAME_BYTES_MAX, "bytes of a lock's name"));
    }
    return new HeldLocks(names);
  }
}
