package dev.lockstep.web.events;

import dev.lockstep.jdbc.LiveQuery;
import dev.lockstep.jdbc.RawConnection;
import dev.lockstep.jdbc.RawResult;
import dev.lockstep.web.hrana.HranaArguments;
import dev.lockstep.web.hrana.HranaValues;
import dev.lockstep.web.hrana.ResultRows;
import dev.lockstep.web.hrana.TimestampFormat;
import dev.lockstep.web.server.HttpException;
import dev.lockstep.web.server.JsonContent;
import dev.lockstep.web.server.JsonObject;
import dev.lockstep.web.server.MemoryLease;
import dev.lockstep.web.server.SessionOptions;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Sends a query's whole result as an event whenever the result changes. The event id is the
 * fingerprint (hash) of the result.
 */
final class QuerySubscription implements Subscription {
  /** The estimated heap of a decoded value, without its characters. */
  private static final int VALUE_BYTES = 48;

  private final LiveQuery query;
  private final RawConnection connection;
  private final SessionOptions options;
  private final TimestampFormat timestamps;

  private QuerySubscription(
      LiveQuery query,
      RawConnection connection,
      SessionOptions options,
      TimestampFormat timestamps) {
    this.query = query;
    this.connection = connection;
    this.options = options;
    this.timestamps = timestamps;
  }

  /**
   * Returns a factory for a subscription to a query's result.
   *
   * @param statement the query, as JSON with the Hrana protocol's fields "sql", "args" and
   *     "named_args"
   * @param fingerprint the hash of the result that the client already has, or null
   */
  static Opener opener(
      JsonObject statement, String fingerprint, SessionOptions options, TimestampFormat timestamps)
      throws HttpException {
    String sql = statement.string("sql");
    HranaArguments arguments = HranaArguments.parse(statement);
    return connection -> {
      RawConnection raw = connection.unwrap(RawConnection.class);
      LiveQuery query = LiveQuery.open(connection, sql, arguments.bind(raw, sql));
      if (fingerprint != null) {
        query.resumeFrom(fingerprint);
      }
      return new QuerySubscription(query, raw, options, timestamps);
    };
  }

  @Override
  public List<ServerSentEvent> next(Duration wait, MemoryLease memory)
      throws SQLException, HttpException {
    try (RawResult result = query.nextRaw(wait)) {
      return result == null
          ? List.of()
          : List.of(new ServerSentEvent(null, query.fingerprint(), read(result, memory)));
    }
  }

  private JsonContent read(RawResult result, MemoryLease memory)
      throws SQLException, HttpException {
    memory.take((long) Character.BYTES * result.bufferedBytes());
    List<RawResult.Column> columns = result.columns();
    List<Object[]> rows = new ArrayList<>();
    ResultRows values = ResultRows.of(connection, result, options, timestamps);
    while (result.next()) {
      memory.take((long) VALUE_BYTES * columns.size());
      rows.add(values.current());
    }
    return json -> {
      json.writeStartObject();
      HranaValues.writeColumns(json, columns);
      json.writeArrayFieldStart("rows");
      for (Object[] row : rows) {
        HranaValues.writeRow(json, row);
      }
      json.writeEndArray();
      json.writeEndObject();
    };
  }
}
