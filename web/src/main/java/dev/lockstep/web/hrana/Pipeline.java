package dev.lockstep.web.hrana;

import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.web.server.HttpException;
import dev.lockstep.web.server.JsonContent;
import dev.lockstep.web.server.JsonObject;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * The list of requests that a libSQL client sends in one HTTP POST to the {@code pipeline}
 * endpoint. All are parsed before the first one runs, so nothing is executed if the body is
 * malformed. A failed request does not stop the later ones.
 */
final class Pipeline {
  private static final int REQUESTS_MAX = 10_000;
  private static final JsonContent NO_FIELDS = json -> {};

  private record StreamRequest(String type, Action action) {}

  /** Runs a request, and returns the fields of its response. */
  private interface Action {
    JsonContent run(StreamExecutor executor, ResultBudget budget) throws SQLException, IOException;
  }

  /** Runs a request whose response has no fields. */
  private interface Effect {
    void run(StreamExecutor executor) throws SQLException, IOException;
  }

  private final List<StreamRequest> requests;

  private Pipeline(List<StreamRequest> requests) {
    this.requests = requests;
  }

  static Pipeline parse(JsonObject body) throws HttpException {
    List<JsonObject> given = body.objects("requests");
    if (given.size() > REQUESTS_MAX) {
      throw HttpException.tooLarge("a pipeline has at most " + REQUESTS_MAX + " requests");
    }
    List<StreamRequest> requests = new ArrayList<>();
    for (JsonObject request : given) {
      requests.add(new StreamRequest(request.string("type"), parseAction(request)));
    }
    return new Pipeline(requests);
  }

  private static Action parseAction(JsonObject request) throws HttpException {
    return switch (request.string("type")) {
      case "execute" -> execute(HranaStatement.parse(request.object("stmt")));
      case "batch" -> batch(HranaBatch.parse(request.object("batch")));
      case "sequence" -> sequence(SqlReference.parse(request));
      case "describe" -> describe(SqlReference.parse(request));
      case "store_sql" -> storeSql(request.integer("sql_id"), request.string("sql"));
      case "close_sql" -> closeSql(request.integer("sql_id"));
      case "get_autocommit" -> getAutocommit();
      case "close" -> withoutResult(executor -> executor.stream().end());
      default ->
          throw HttpException.badRequest(
              "the type of a request must be execute, batch, sequence, describe, store_sql,"
                  + " close_sql, get_autocommit or close");
    };
  }

  private static Action execute(HranaStatement statement) {
    return (executor, budget) -> resultField(BufferedResult.of(statement, executor, budget));
  }

  private static Action batch(HranaBatch batch) {
    return (executor, budget) -> resultField(BufferedBatch.of(batch, executor, budget));
  }

  private static Action sequence(SqlReference script) {
    return (executor, budget) -> executor.sequence(script);
  }

  private static Action describe(SqlReference sql) {
    return (executor, budget) -> {
      StatementDescription description = executor.describe(sql);
      budget.takeColumns(description.columns());
      budget.takeValues(description.parameters().toArray());
      return resultField(description);
    };
  }

  private static Action storeSql(long id, String sql) {
    return withoutResult(executor -> executor.stream().storeSql(id, sql));
  }

  private static Action closeSql(long id) {
    return withoutResult(executor -> executor.stream().closeSql(id));
  }

  private static Action getAutocommit() {
    return (executor, budget) -> {
      boolean autocommit = executor.stream().isAutocommit();
      return json -> json.writeBooleanField("is_autocommit", autocommit);
    };
  }

  private static Action withoutResult(Effect effect) {
    return (executor, budget) -> {
      effect.run(executor);
      return NO_FIELDS;
    };
  }

  private static JsonContent resultField(JsonContent result) {
    return json -> {
      json.writeFieldName("result");
      result.writeTo(json);
    };
  }

  /**
   * Whether these requests need a database connection from the pool. All request types except
   * {@code close} and {@code get_autocommit} do, even one that only stores an SQL string. That is
   * deliberate, so that the pool size also limits how many client sessions can hold state.
   */
  boolean needsConnection() {
    return requests.stream()
        .anyMatch(
            request -> !request.type().equals("close") && !request.type().equals("get_autocommit"));
  }

  /** Runs the requests, and returns a result for each. */
  List<JsonContent> run(StreamExecutor executor, ResultBudget budget) throws IOException {
    List<JsonContent> results = new ArrayList<>();
    for (StreamRequest request : requests) {
      try {
        if (executor.stream().isEnded()) {
          throw new SQLException("the stream is closed", SqlState.NOT_IN_PREREQUISITE_STATE.code());
        }
        results.add(success(request.type(), request.action().run(executor, budget)));
      } catch (SQLException e) {
        results.add(failure(budget.takeError(e)));
      }
    }
    return results;
  }

  private static JsonContent success(String type, JsonContent fields) {
    return json -> {
      json.writeStartObject();
      json.writeStringField("type", "ok");
      json.writeObjectFieldStart("response");
      json.writeStringField("type", type);
      fields.writeTo(json);
      json.writeEndObject();
      json.writeEndObject();
    };
  }

  private static JsonContent failure(HranaError error) {
    return json -> {
      json.writeStartObject();
      json.writeStringField("type", "error");
      json.writeFieldName("error");
      error.writeTo(json);
      json.writeEndObject();
    };
  }

  static JsonContent response(String baton, List<JsonContent> results) {
    return json -> {
      json.writeStartObject();
      json.writeStringField("baton", baton);
      // base_url would tell the client where to send its next requests. Leave it null, because
      // libSQL's Rust client would keep using that URL even after its node has died.
      json.writeNullField("base_url");
      json.writeArrayFieldStart("results");
      for (JsonContent result : results) {
        result.writeTo(json);
      }
      json.writeEndArray();
      json.writeEndObject();
    };
  }
}
