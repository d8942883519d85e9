package dev.lockstep.server.request;

import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.StatementCall;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * What the texts of queries have needed when they last ran. It keeps hashes, of which one displaces
 * another: a mistake has a query wait once too often or too seldom. Safe for use by several
 * threads.
 */
final class Appetites {
  /** For a request that begins no query, or goes on with one that was admitted before. */
  static final int NO_TEXT = 0;

  private static final int SLOTS = 4_096;
  private static final Appetite[] ALL = Appetite.values();

  /** A hash in the upper half, an appetite in the lower. */
  private final AtomicLongArray slots = new AtomicLongArray(SLOTS);

  enum Appetite {
    UNKNOWN,
    /** The process did not grow while it ran. */
    MODEST,
    /** Memory became short while it ran. */
    GREEDY
  }

  static int textOf(ClientMessage message) {
    if (!(message instanceof ClientMessage.Execute execute)) {
      return NO_TEXT;
    }
    int hash = 0;
    for (StatementCall call : execute.calls()) {
      hash = 31 * hash + call.sql().hashCode();
    }
    return hash == NO_TEXT ? 1 : hash;
  }

  Appetite of(int text) {
    if (text == NO_TEXT) {
      return Appetite.MODEST;
    }
    long slot = slots.get(Math.floorMod(text, SLOTS));
    return (int) (slot >> Integer.SIZE) == text ? ALL[(int) slot] : Appetite.UNKNOWN;
  }

  void note(int text, Appetite appetite) {
    if (text != NO_TEXT) {
      slots.set(Math.floorMod(text, SLOTS), ((long) text << Integer.SIZE) | appetite.ordinal());
    }
  }
}
