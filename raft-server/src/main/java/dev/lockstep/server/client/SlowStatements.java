package dev.lockstep.server.client;

import dev.lockstep.protocol.BoundType;
import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.protocol.ClientMessage.Hello;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.SessionId;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.protocol.StatementResult;
import dev.lockstep.protocol.TransactionRequest.Commit;
import dev.lockstep.server.query.ClientTraits;
import dev.lockstep.server.query.SlowRequests;
import dev.lockstep.server.query.StatementStatistics;
import dev.lockstep.server.request.Request;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.request.Workers;
import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.pipeline.statement.Analysis;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.runtime.connection.SqliteReader;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.routine.RoutineProgram;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs each slow request to {@code lockstep.slow}, with its timing breakdown and SQLite's query
 * plan. Literals and parameters are omitted unless the operator enables them. Thread-safe; slow
 * work runs on a worker.
 */
final class SlowStatements {
  private static final Logger LOG = LoggerFactory.getLogger("lockstep.slow");

  /**
   * The limit on log lines per second, so that logging does not slow an overloaded node further.
   */
  private static final int LINES_MAX = 10;

  private static final int PARAMETERS_CHARS_MAX = 1_000;
  private static final int STATEMENTS_MAX = 10;

  private final ServedDatabase database;
  private final Workers workers;
  private final SlowRequests latest = new SlowRequests();
  private final long nanosMin;
  private final boolean parameters;

  /** Lines that may still be written in this second. */
  private final AtomicInteger left = new AtomicInteger(LINES_MAX);

  private final AtomicInteger dropped = new AtomicInteger();

  /**
   * Creates the slow-statement log.
   *
   * @param millisMin the duration from which a request is logged; 0 to log nothing
   * @param parameters whether to log literals and parameters too
   */
  SlowStatements(ServedDatabase database, Workers workers, int millisMin, boolean parameters) {
    this.database = database;
    this.workers = workers;
    this.nanosMin = millisMin == 0 ? Long.MAX_VALUE : TimeUnit.MILLISECONDS.toNanos(millisMin);
    this.parameters = parameters;
  }

  SlowRequests latest() {
    return latest;
  }

  long nanosMin() {
    return nanosMin;
  }

  /** Resets the rate limit, and logs the number of dropped lines. Call once a second. */
  void sweep() {
    left.set(LINES_MAX);
    int more = dropped.getAndSet(0);
    if (more > 0) {
      LOG.warn("{} more slow statements", more);
    }
  }

  /** Logs a slow request asynchronously. */
  void log(Request request, long nanos, long connection, Hello hello, ClientTraits traits) {
    boolean statement = request.message() instanceof Execute || request.message() instanceof Commit;
    if (!statement) {
      return;
    }
    if (left.decrementAndGet() < 0) {
      dropped.incrementAndGet();
      return;
    }
    if (!workers.execute(() -> write(request, nanos, connection, hello, traits))) {
      dropped.incrementAndGet();
    }
  }

  private void write(
      Request request, long nanos, long connection, Hello hello, ClientTraits traits) {
    long consensus = request.committedNanos() - request.begunNanos();
    // A request that ends during a wait for a lock has not begun again after it.
    long waiting =
        Math.max(
            request.begunNanos() - request.arrivedNanos(),
            Math.min(request.contention().lockWaitNanos(), nanos - consensus));
    Execute execute = request.message() instanceof Execute given ? given : null;
    SessionId session =
        execute == null ? ((Commit) request.message()).session() : execute.session();
    String client = database.options().nodeId() + "/" + connection;
    String application = hello.properties().getOrDefault("ApplicationName", "");
    String text = execute == null ? "COMMIT" : text(execute);
    String plan = execute == null ? "" : plan(execute, traits);
    Failure failure = AnsweredRequests.failure(request.given());
    long endedMillis =
        System.currentTimeMillis() - millis(System.nanoTime() - request.arrivedNanos() - nanos);
    latest.add(
        new SlowRequests.Entry(
            endedMillis,
            client,
            application,
            text,
            millis(nanos),
            millis(waiting),
            millis(consensus),
            rows(request.given()),
            failure == null || isRetried(failure) ? null : failure.sqlState(),
            plan));
    LOG.atWarn()
        .addKeyValue("connection", client)
        .addKeyValue("request", request.id())
        .addKeyValue("session", session)
        .addKeyValue("application", application)
        .addKeyValue("millis", millis(nanos))
        .addKeyValue("waitingMillis", millis(waiting))
        .addKeyValue("consensusMillis", millis(consensus))
        .addKeyValue("workMillis", millis(nanos - waiting - consensus))
        .addKeyValue("rows", rows(request.given()))
        .addKeyValue("sql", text)
        .addKeyValue("plan", plan)
        .log(
            "{} ms ({} waiting, {} consensus, {} work), {}, connection {}{}: {}{}",
            millis(nanos),
            millis(waiting),
            millis(consensus),
            millis(nanos - waiting - consensus),
            outcome(request.given()),
            client,
            application.isEmpty() ? "" : " of " + application,
            text,
            plan.isEmpty() ? "" : "; plan: " + plan);
  }

  private static long millis(long nanos) {
    return TimeUnit.NANOSECONDS.toMillis(nanos);
  }

  private static String outcome(ServerMessage answer) {
    Failure failure = AnsweredRequests.failure(answer);
    if (failure == null) {
      return rows(answer) + " rows";
    }
    return isRetried(failure) ? "to be retried" : "error " + failure.sqlState();
  }

  /** Whether the driver answers a failure by sending the request again, as after a row wait. */
  private static boolean isRetried(Failure failure) {
    return switch (failure.kind()) {
      case BUSY -> !failure.sqlState().equals(SqlState.DISK_FULL.code());
      case SESSION_REQUIRED, NOT_LEADER -> true;
      default -> false;
    };
  }

  private static long rows(ServerMessage answer) {
    ServerMessage.Executed executed =
        answer instanceof ServerMessage.Stepped stepped
            ? stepped.executed()
            : answer instanceof ServerMessage.Executed direct ? direct : null;
    long rows = 0;
    if (executed != null) {
      for (StatementResult result : executed.results()) {
        rows += StatementStatistics.rows(result);
      }
    }
    return rows;
  }

  private String text(Execute execute) {
    StringBuilder text = new StringBuilder();
    List<StatementCall> calls = execute.calls();
    for (int i = 0; i < Math.min(STATEMENTS_MAX, calls.size()); i++) {
      StatementCall call = calls.get(i);
      text.append(i == 0 ? "" : "; ");
      if (parameters) {
        text.append(StatementStatistics.withoutPasswords(call.sql()));
        appendParameters(call, text);
      } else {
        text.append(StatementStatistics.withoutLiterals(call.sql()));
      }
    }
    return calls.size() > STATEMENTS_MAX
        ? text + "; and " + (calls.size() - STATEMENTS_MAX) + " more"
        : text.toString();
  }

  private static void appendParameters(StatementCall call, StringBuilder text) {
    if (call.parameterCount() == 0) {
      return;
    }
    StringBuilder values = new StringBuilder(" [");
    for (Object value : call.parameterRows().get(0)) {
      values
          .append(values.length() == 2 ? "" : ", ")
          .append(value instanceof byte[] bytes ? bytes.length + " bytes" : value);
      if (values.length() > PARAMETERS_CHARS_MAX) {
        values.setLength(PARAMETERS_CHARS_MAX);
        values.append('…');
        break;
      }
    }
    text.append(values).append(']');
    if (call.parameterRows().size() > 1) {
      text.append(" and ").append(call.parameterRows().size() - 1).append(" more rows");
    }
  }

  /** Returns the analysis for the call's types, or else for its text as written, or null. */
  private static Analysis cached(StatementCall call, StatementAnalyzer analyzer) {
    String sql = call.sql();
    Analysis typed =
        call.types().isEmpty()
            ? null
            : analyzer.cached(
                analyzer
                    .openParameters(sql)
                    .typed(sql, BoundType.names(call.types()), call.parameterRows()));
    return typed == null ? analyzer.cached(sql) : typed;
  }

  /** Returns SQLite's current query plan, or an empty string if it is unavailable. */
  private String plan(Execute execute, ClientTraits traits) {
    List<String> steps = new ArrayList<>();
    try (SqliteReader reader = SqliteReader.open(database.replica().currentFile())) {
      StatementAnalyzer analyzer = traits.analyzer(execute);
      for (StatementCall call : execute.calls()) {
        Analysis analysis = cached(call, analyzer);
        if (analysis == null || steps.size() >= STATEMENTS_MAX) {
          break;
        }
        for (AnalyzedStatement statement : analysis.statements()) {
          for (String text : RoutineProgram.textsIn(statement.sql())) {
            explain(reader, text, steps);
          }
        }
      }
    } catch (SQLException e) {
      // EXPLAIN fails if, for example, the statement uses a system table or a dropped table.
      LOG.debug("no plan", e);
    }
    return String.join(", ", steps);
  }

  private static void explain(SqliteReader reader, String sql, List<String> steps)
      throws SQLException {
    try (Statement explaining = reader.connection().createStatement();
        ResultSet rows = explaining.executeQuery("EXPLAIN QUERY PLAN " + sql)) {
      while (rows.next()) {
        steps.add(rows.getString("detail"));
      }
    }
  }
}
