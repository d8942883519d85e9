package dev.lockstep.web.hrana;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.lockstep.web.server.Handler;
import dev.lockstep.web.server.HttpException;
import dev.lockstep.web.server.Json;
import dev.lockstep.web.server.JsonContent;
import dev.lockstep.web.server.Routes;
import dev.lockstep.web.server.WaitingConnections;
import dev.lockstep.web.server.WebExchange;
import dev.lockstep.web.server.WebLimits;
import dev.lockstep.web.server.WebService;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The endpoints of Hrana, libSQL's protocol for SQL over HTTP. Thread-safe. */
public final class Hrana implements WebService {

  private static final Set<String> VERSIONS = Set.of("v2", "v3");

  private final Map<String, Handler> endpoints =
      Map.of(
          "v2/pipeline", this::pipeline, "v3/pipeline", this::pipeline, "v3/cursor", this::cursor);
  private final RunningRequests running = new RunningRequests();
  private final ConnectionPools pools;
  private final TimestampFormat timestamps;

  public Hrana(WebLimits limits, WaitingConnections waiting, TimestampFormat timestamps) {
    this.timestamps = timestamps;
    this.pools = new ConnectionPools(limits, waiting);
  }

  @Override
  public void addRoutes(Routes routes) {
    VERSIONS.forEach(version -> routes.getPublic("/" + version, Hrana::confirmVersion));
    endpoints.forEach((path, handler) -> {
      routes.post("/" + path, handler);
      // Some clients append "/v3/…" to a URL that ends with a slash.
      routes.post("//" + path, handler);
    });

    routes.post("/api/cancel", this::cancel);
    routes.post("/api/split", Hrana::split);
  }

  private static void confirmVersion(WebExchange exchange) throws IOException {
    exchange.respond(200, "text/plain", "Hrana over HTTP, in JSON\n".getBytes(UTF_8));
  }

  /**
   * Handles the pipeline endpoint. All requests run before the response is sent, so that a slowly
   * reading client does not tie up a database connection.
   */
  private void pipeline(WebExchange exchange) throws HttpException, IOException, SQLException {
    Pipeline pipeline = Pipeline.parse(exchange.json());
    List<JsonContent> results;
    String baton = null;
    Streams streams = pools.streamsOf(exchange.account().database());
    HranaStream stream = streams.take(exchange, exchange.json().optionalString("baton"));
    try {
      try (RequestCancellation cancellation = running.begin(exchange)) {
        if (pipeline.needsConnection()) {
          stream.connect();
        }
        results =
            pipeline.run(
                new StreamExecutor(stream, cancellation, exchange.memory(), timestamps),
                new ResultBudget(exchange.memory()));
      }
      if (!stream.isEnded() && exchange.isConnected()) {
        baton = Streams.newBaton(stream.isStateless());
      }
    } finally {
      streams.putBack(stream, baton);
    }
    exchange.respondJson(Pipeline.response(baton, results));
  }

  /**
   * Handles Hrana's {@code cursor} endpoint, which streams a batch's results instead of buffering
   * them. The response begins with the baton, a token that lets the client's next request continue
   * the session.
   */
  private void cursor(WebExchange exchange) throws HttpException, IOException, SQLException {
    HranaBatch batch = HranaBatch.parse(exchange.json().object("batch"));
    String baton = null;
    Streams streams = pools.streamsOf(exchange.account().database());
    HranaStream stream = streams.take(exchange, exchange.json().optionalString("baton"));
    try (RequestCancellation cancellation = running.begin(exchange);
        JsonGenerator json = Json.generator(exchange.stream("text/plain"))) {
      stream.connect();
      StreamExecutor executor =
          new StreamExecutor(stream, cancellation, exchange.memory(), timestamps);
      List<StatementText> texts = batch.texts(stream);
      boolean stateless =
          stream.isStateless()
              && texts.stream().noneMatch(text -> text.mayLeaveState(stream.isStandardMode()));
      baton = Streams.newBaton(stateless);
      if (!stateless
          || !texts.stream().allMatch(text -> text.verb() == StatementText.Verb.SELECT)) {
        streams.announce(baton);
      }
      new CursorWriter(json).run(baton, batch, executor);
    } finally {
      // Keep the client's session even if sending failed: a client may abandon the remaining rows
      // and continue its transaction.
      streams.putBack(stream, baton);
    }
  }

  private void cancel(WebExchange exchange) throws HttpException, IOException {
    boolean found = running.cancel(exchange.account(), exchange.json().string("id"));
    exchange.respondJson(json -> {
      json.writeStartObject();
      json.writeBooleanField("cancelled", found);
      json.writeEndObject();
    });
  }

  /**
   * Splits the posted SQL script into statements and responds with the list. The browser console
   * uses the list to show one result per statement.
   */
  private static void split(WebExchange exchange) throws HttpException, IOException {
    List<String> statements = StatementText.split(exchange.json().string("sql"), exchange.memory());
    exchange.respondJson(json -> {
      json.writeStartObject();
      json.writeArrayFieldStart("statements");
      for (String statement : statements) {
        json.writeString(statement);
      }
      json.writeEndArray();
      json.writeEndObject();
    });
  }

  @Override
  public void expire(long nanoTime) {
    pools.expire(nanoTime);
  }

  @Override
  public void close() {
    pools.close();
  }
}
