package dev.lockstep.sql.runtime.stored;

import dev.lockstep.sql.syntax.text.SqlNames;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.zip.CRC32C;

/**
 * Chooses the OID of a new object: a hash of its name, or else the next free one. Unlike a counter,
 * a hash gives an object the same OID before it has a row in the {@link ObjectTable}, and whatever
 * other transactions create meanwhile. This is part of the data format.
 */
public final class ObjectNumbers {
  /** Each OID is a multiple of this. The numbers up to the next one are for the object's parts. */
  public static final int STRIDE = 8192;

  /** PostgreSQL keeps all smaller OIDs for its built-in objects. */
  public static final int FIRST = 16_384;

  private static final int SLOTS = (Integer.MAX_VALUE - FIRST) / STRIDE;

  private ObjectNumbers() {}

  /** Returns an OID that is not yet in {@code taken}, and adds it there. */
  public static int take(boolean isTrigger, String storedName, Set<Integer> taken) {
    CRC32C hash = new CRC32C();
    hash.update(isTrigger ? 1 : 0);
    hash.update(SqlNames.lower(storedName).getBytes(StandardCharsets.UTF_8));
    // Once all multiples may be taken, further objects get numbers between them.
    int step = taken.size() < SLOTS ? STRIDE : 1;
    int offset = (int) (hash.getValue() % SLOTS) * STRIDE;
    while (!taken.add(FIRST + offset)) {
      offset = (offset + step) % (SLOTS * STRIDE);
    }
    return FIRST + offset;
  }
}
