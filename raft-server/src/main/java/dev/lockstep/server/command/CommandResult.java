package dev.lockstep.server.command;

import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.Notice;
import dev.lockstep.protocol.ProtocolException;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.StatementResult;
import dev.lockstep.protocol.WireReader;
import dev.lockstep.protocol.WireWriter;
import java.util.List;

/**
 * The result of a command, identical on every replica. It is sent to the client, stored in the
 * session for retries, and added to the hash with which replicas detect divergence.
 */
public sealed interface CommandResult {

  /** Success without a result, as for a session command, a commit or a checkpoint. */
  record Done() implements CommandResult {
    public static final Done INSTANCE = new Done();

    @Override
    public void encode(WireWriter out) {
      out.writeByte(0);
    }
  }

  /**
   * A successful execution, with one result per statement.
   *
   * @param warning an effect that the client may not expect, or the empty text; always empty before
   *     format 4
   */
  record Executed(List<StatementResult> results, String warning) implements CommandResult {
    private static final int WARNING_CHARS_MAX = Notice.TEXT_CHARACTERS_MAX;

    public Executed {
      results = List.copyOf(results);
      if (warning.length() > WARNING_CHARS_MAX) {
        warning = warning.substring(0, WARNING_CHARS_MAX - 1) + "…";
      }
    }

    public Executed(List<StatementResult> results) {
      this(results, "");
    }

    @Override
    public void encode(WireWriter out) {
      out.writeByte(warning.isEmpty() ? 1 : 5);
      ServerMessage.Executed.encodeResults(out, results);
      if (!warning.isEmpty()) {
        out.writeString(warning);
      }
    }
  }

  /**
   * The result of a command that failed and had no effect.
   *
   * @param cause the category of the failure, which tells the client how to react
   * @param vendorCode SQLite's primary result code, or 0
   * @param statement the zero-based index of the failing statement
   * @param row the zero-based index of the failing parameter row
   * @param violation null unless this node has seen the write violate a constraint. It is neither
   *     encoded nor compared
   */
  record Failed(
      Cause cause,
      String sqlState,
      int vendorCode,
      String message,
      int statement,
      int row,
      Violation violation)
      implements CommandResult {
    private static final int MESSAGE_CHARS_MAX = Limits.ERROR_MESSAGE_BYTES_MAX / 4;

    public Failed {
      if (sqlState.length() != 5) {
        throw new IllegalArgumentException("SQLSTATE of five characters expected: " + sqlState);
      }
      if (message.length() > MESSAGE_CHARS_MAX) {
        message = message.substring(0, MESSAGE_CHARS_MAX - 1) + "…";
      }
    }

    public Failed(Cause cause, String sqlState, String message) {
      this(cause, sqlState, 0, message, 0, 0);
    }

    public Failed(
        Cause cause, String sqlState, int vendorCode, String message, int statement, int row) {
      this(cause, sqlState, vendorCode, message, statement, row, null);
    }

    /** Adds a violation, which may be null, unless this failure is another one. */
    public Failed with(Violation found) {
      return found != null && sqlState.startsWith("23") && message.startsWith(found.message())
          ? new Failed(cause, sqlState, vendorCode, message, statement, row, found)
          : this;
    }

    private List<Object> encoded() {
      return List.of(cause, sqlState, vendorCode, message, statement, row);
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Failed failed && encoded().equals(failed.encoded());
    }

    @Override
    public int hashCode() {
      return encoded().hashCode();
    }

    @Override
    public String toString() {
      return "Failed" + encoded();
    }

    @Override
    public void encode(WireWriter out) {
      out.writeByte(2);
      out.writeByte(cause.code);
      out.writeString(sqlState);
      out.writeVarInt(vendorCode);
      out.writeString(message);
      out.writeVarInt(statement);
      out.writeVarInt(row);
    }

    private static Failed decodeBody(WireReader in) {
      Cause cause = Cause.ofCode(in.readByte());
      String sqlState = in.readString(5, "bytes of an SQLSTATE");
      if (sqlState.length() != 5) {
        throw new ProtocolException("SQLSTATE of " + sqlState.length() + " characters");
      }
      return new Failed(
          cause,
          sqlState,
          number(in),
          in.readString(Limits.ERROR_MESSAGE_BYTES_MAX, "bytes of an error message"),
          number(in),
          number(in));
    }

    private static int number(WireReader in) {
      long value = in.readVarLong();
      if (value < 0 || value > Integer.MAX_VALUE) {
        throw new ProtocolException("number " + Long.toUnsignedString(value));
      }
      return (int) value;
    }
  }

  /**
   * The result of a command that needs a named lock held by another session. The command had no
   * effect, and the leader will retry it under the same sequence number.
   *
   * @param waitMillis the statement's total timeout for the lock
   */
  record LockBusy(String name, long waitMillis) implements CommandResult {
    @Override
    public void encode(WireWriter out) {
      out.writeByte(3);
      out.writeString(name);
      out.writeVarLong(waitMillis);
    }

    private static LockBusy decodeBody(WireReader in) {
      return new LockBusy(
          in.readString(Limits.NAME_BYTES_MAX, "bytes of a lock's name"), in.readVarLong());
    }
  }

  /**
   * The result of a command that the replicas rejected because it may take more work than the
   * leader estimated. The command had no effect. The leader may propose it again with the same
   * sequence number, but only after a trial run.
   *
   * <p>In log format 2, the cause is an exceeded limit on SQLite operations. From format 3 on, it
   * is a change of triggers or views ({@link Command#triggerDigest}), or a program without fuel.
   *
   * @param operationsMax the exceeded limit, or 0 if the command did not run
   */
  record OverBudget(long operationsMax) implements CommandResult {
    @Override
    public void encode(WireWriter out) {
      out.writeByte(4);
      out.writeVarLong(operationsMax);
    }
  }

  /** The reason why a command failed. The numeric codes are never changed or reused. */
  enum Cause {
    /** An SQL statement failed with an ordinary error. */
    STATEMENT(0, FailureKind.STATEMENT),
    /** The client's session does not exist: it has ended or was never opened. */
    SESSION_UNKNOWN(1, FailureKind.SESSION_UNKNOWN),
    /** The session has already sent a write with a higher sequence number. */
    SEQUENCE_TOO_OLD(2, FailureKind.PROTOCOL),
    /** Data that the transaction read was changed before the transaction could commit. */
    TRANSACTION_LOST(3, FailureKind.TRANSACTION_LOST),
    /**
     * The client retried a command that had already taken effect. The original result cannot be
     * sent again, because it was too large to store.
     */
    RESULT_NOT_KEPT(4, FailureKind.STATEMENT);

    private static final Cause[] VALUES = values();
    private final int code;
    private final FailureKind failureKind;

    Cause(int code, FailureKind failureKind) {
      this.code = code;
      this.failureKind = failureKind;
    }

    /** Returns the kind of failure that is reported to the client. */
    public FailureKind failureKind() {
      return failureKind;
    }

    private static Cause ofCode(int code) {
      if (code >= VALUES.length) {
        throw new ProtocolException("unknown cause of a failure: " + code);
      }
      return VALUES[code];
    }
  }

  void encode(WireWriter out);

  static CommandResult decode(WireReader in) {
    int type = in.readByte();
    return switch (type) {
      case 0 -> Done.INSTANCE;
      case 1 -> new Executed(ServerMessage.Executed.decodeResults(in));
      case 2 -> Failed.decodeBody(in);
      case 3 -> LockBusy.decodeBody(in);
      case 4 -> new OverBudget(in.readVarLong());
      case 5 ->
          new Executed(
              ServerMessage.Executed.decodeResults(in),
              in.readString(Limits.ERROR_MESSAGE_BYTES_MAX, "bytes of a warning"));
      default -> throw new ProtocolException("unknown result type " + type);
    };
  }
}
