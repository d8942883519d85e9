package dev.lockstep.server.client;

import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.protocol.ClientMessage.Fetch;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.TransactionRequest.Commit;
import dev.lockstep.server.metrics.Measurements;
import dev.lockstep.server.metrics.Measurements.RequestKind;
import dev.lockstep.server.query.ClientTraits;
import dev.lockstep.server.query.StatementStatistics;
import dev.lockstep.server.request.Request;
import dev.lockstep.sql.runtime.error.SqlState;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/** Counts requests when they are answered. Safe for use by several threads. */
final class AnsweredRequests {

  private final Measurements measurements;
  private final SlowStatements slow;
  private final StatementStatistics statistics;
  private final Map<RequestKind, Total> totals = new EnumMap<>(RequestKind.class);

  private record Total(LongAdder count, LongAdder micros) {}

  AnsweredRequests(Measurements measurements, SlowStatements slow, StatementStatistics statistics) {
    this.measurements = measurements;
    this.slow = slow;
    this.statistics = statistics;
    for (RequestKind kind : RequestKind.values()) {
      totals.put(kind, new Total(new LongAdder(), new LongAdder()));
    }
  }

  /**
   * Counts a request, and logs it if it was slow.
   *
   * @param internal whether the node itself has sent it. Such a request waits for the first
   *     election, so its duration is no reason for a warning.
   */
  void answered(
      Request request,
      long connection,
      ClientMessage.Hello hello,
      ClientTraits traits,
      boolean internal) {
    long nanos = System.nanoTime() - request.arrivedNanos();
    ServerMessage answer = request.given();
    Failure failure = failure(answer);
    if (failure != null && isResentAsWrite(request.message(), failure)) {
      return;
    }
    if (failure == null) {
      RequestKind kind = kind(request.message(), answer);
      measurements.answered(kind, nanos);
      Total total = totals.get(kind);
      total.count().increment();
      total.micros().add(TimeUnit.NANOSECONDS.toMicros(nanos));
    } else {
      measurements.failed(failure.sqlState());
    }
    if (failure == null || isAboutData(failure)) {
      request.run().completed();
    }
    if (!internal && nanos >= slow.nanosMin()) {
      slow.log(request, nanos, connection, hello, traits);
    }
    if (request.message() instanceof Execute execute) {
      statistics.executed(execute, answer, nanos);
    } else if (request.message() instanceof Commit) {
      statistics.committed(answer, nanos);
    }
    statistics.contended(request.message(), request.contention());
  }

  /** Whether the client has only tried a write as a query, so that the refusal is no error. */
  private static boolean isResentAsWrite(ClientMessage message, Failure failure) {
    return message instanceof Execute execute
        && execute.transaction() == 0
        && execute.sequence() == 0
        && failure.sqlState().equals(SqlState.READ_ONLY_TRANSACTION.code());
  }

  /** Whether an error is about a value or a constraint, and so shows that the statement ran. */
  private static boolean isAboutData(Failure failure) {
    return failure.sqlState().startsWith("22") || failure.sqlState().startsWith("23");
  }

  /** Adds the number and total time of successful requests to a node's status. */
  void describe(Map<String, String> values) {
    totals.forEach((kind, total) -> {
      String prefix = "requests." + kind.name().toLowerCase(Locale.ROOT);
      values.put(prefix + ".count", total.count().toString());
      values.put(prefix + ".micros", total.micros().toString());
    });
  }

  /** The error in an answer, or null. */
  static Failure failure(ServerMessage answer) {
    if (answer instanceof ServerMessage.Stepped stepped) {
      return stepped.failure();
    }
    return answer instanceof Failure failure ? failure : null;
  }

  private static RequestKind kind(ClientMessage message, ServerMessage answer) {
    if (message instanceof Execute execute) {
      if (execute.transaction() > 0) {
        return RequestKind.STEP;
      }
      return answer instanceof ServerMessage.Executed executed && executed.wrote()
          ? RequestKind.WRITE
          : RequestKind.READ;
    }
    if (message instanceof Commit) {
      return RequestKind.COMMIT;
    }
    return message instanceof Fetch ? RequestKind.FETCH : RequestKind.OTHER;
  }
}
