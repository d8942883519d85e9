package dev.lockstep.server.log.entries;

import java.nio.ByteBuffer;
import java.util.List;

/**
 * One entry of the log.
 *
 * @param data shared, not copied: nobody changes its content or its position
 */
public record Entry(long index, long term, Type type, ByteBuffer data) {
  /** What an entry holds. */
  public enum Type {
    DATA(1),
    NO_OP(2),
    CONFIGURATION(3);

    private static final List<Type> ALL = List.of(values());

    final int code;

    Type(int code) {
      this.code = code;
    }

    /** Returns null for an unknown code. */
    static Type of(int code) {
      return code >= 1 && code <= ALL.size() ? ALL.get(code - 1) : null;
    }
  }
}
