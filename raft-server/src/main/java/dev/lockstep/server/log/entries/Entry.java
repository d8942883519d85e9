package dev.lockstep.server.log.entries;

import java.nio.ByteBuffer;
import java.util.List;

/**
 * One entry of the log.
 *
 * @param data the payload, which is shared rather than copied; its content and position must not be
 *     modified
 */
public record Entry(long index, long term, Type type, ByteBuffer data) {
  /** The kinds of Raft log entry. */
  public enum Type {
    DATA(1),
    NO_OP(2),
    CONFIGURATION(3);

    private static final List<Type> ALL = List.of(values());

    final int code;

    Type(int code) {
      this.code = code;
    }

    /** Returns the type with the given on-disk code, or null if the code is unknown. */
    static Type of(int code) {
      return code >= 1 && code <= ALL.size() ? ALL.get(code - 1) : null;
    }
  }
}
