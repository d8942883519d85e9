package dev.lockstep.server.command;

import dev.lockstep.protocol.ProtocolException;

/**
 * The type of a replicated command, stored as one byte in its log entry. A type's code is never
 * changed or reused.
 */
public enum CommandType {
  OPEN_SESSION(1),
  CLOSE_SESSION(2),
  EXECUTE(3),
  TRANSACTION(4),
  CHECKPOINT(5),
  FIX_CONTENT(6),
  RENEW_SESSION(7),
  SET_MEMBERS(8),
  RAISE_FORMAT(9),
  SET_CLOCK(10),
  TRIM_FEED(11),
  RESTART_FEEDS(12),
  VOIDED_WRITE(13),
  RECORD_HISTORY(14),
  UPLOAD_PART(15),
  RESTORE_UPLOAD(16),
  BUILD_INDEX(17),
  FOUND_DATABASE(18),
  NOTE_LOCK_HOLDERS(19);

  private static final CommandType[] VALUES = values();

  private final int code;

  CommandType(int code) {
    this.code = code;
  }

  int code() {
    return code;
  }

  /** Whether an encoded entry without a mark is of this type. */
  public boolean isTypeOf(byte[] entry) {
    return entry.length > 1 && entry[1] == code;
  }

  static CommandType ofCode(int code) {
    if (code < 1 || code > VALUES.length) {
      throw new ProtocolException("unknown command type " + code);
    }
    return VALUES[code - 1];
  }
}
