package dev.lockstep.server.log.jraft.request;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.error.RaftError;
import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.log.LogFailure.Kind;

/** Translates SOFAJRaft's status codes to {@link LogFailure}. */
public final class EngineFailures {
  private EngineFailures() {}

  /**
   * Converts SOFAJRaft's error for a failed proposal. The code EPERM is ambiguous: either the
   * command was never appended, or it was appended and leadership was then lost. The first case is
   * recognized by its error message. Any other EPERM is reported as an unknown outcome.
   */
  static LogFailure ofProposal(Status status) {
    String message = String.valueOf(status.getErrorMsg());
    return switch (status.getRaftError()) {
      case EBUSY ->
          message.contains("transferring leadership")
              ? new LogFailure(Kind.NOT_LEADER, "the leadership is being handed over")
              : new LogFailure(Kind.BUSY, message);
      case ENODESHUTDOWN -> new LogFailure(Kind.STOPPED, message);
      case EPERM ->
          message.equals("Is not leader.") || message.startsWith("expected_term=")
              ? new LogFailure(Kind.NOT_LEADER, message)
              : new LogFailure(Kind.UNKNOWN, message);
      default -> new LogFailure(Kind.UNKNOWN, describe(status));
    };
  }

  static LogFailure ofRead(Status status) {
    return switch (status.getRaftError()) {
      // EAGAIN means that the leader has not yet committed an entry in its term, which is
      // temporary.
      case EBUSY, EAGAIN, ETIMEDOUT -> new LogFailure(Kind.BUSY, describe(status));
      case ENODESHUTDOWN, ESTATEMACHINE -> new LogFailure(Kind.STOPPED, describe(status));
      default -> new LogFailure(Kind.NOT_LEADER, describe(status));
    };
  }

  /** Translates the failure of a snapshot or a leadership transfer. */
  public static LogFailure ofTask(Status status) {
    Kind kind = status.getRaftError() == RaftError.EBUSY ? Kind.BUSY : Kind.FAILED;
    return new LogFailure(kind, describe(status));
  }

  public static LogFailure stopped(String reason) {
    return new LogFailure(Kind.STOPPED, reason);
  }

  private static String describe(Status status) {
    return status.getRaftError() + ": " + status.getErrorMsg();
  }
}
