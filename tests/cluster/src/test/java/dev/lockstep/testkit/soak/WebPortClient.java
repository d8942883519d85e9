package dev.lockstep.testkit.soak;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.collect.Iterators;
import dev.lockstep.testkit.history.Clients;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Sends each request to the next node's web port. */
final class WebPortClient implements Clients.Client {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int TIMEOUT_MILLIS = 10_000;
  private static final int EVENTS_PER_STREAM = 15;
  private static final Pattern SQL_STATE = Pattern.compile("\\(SQLSTATE (\\w{5})\\)$");
  private static final String PIPELINE =
      """
      {"requests": [{"type": "execute", "stmt": {"sql": "%s"}}, {"type": "close"}]}
      """;

  private interface Exchange {
    void run(HttpURLConnection request) throws IOException;
  }

  private final Iterator<URI> ports;
  private final String path;
  private final Exchange exchange;

  private WebPortClient(List<URI> ports, String path, Exchange exchange) {
    this.ports = Iterators.cycle(ports);
    this.path = path;
    this.exchange = exchange;
  }

  /** Returns a client that increments a counter with SQL over HTTP. */
  static WebPortClient writer(List<URI> ports, CounterChecker counter) {
    return new WebPortClient(ports, "/v2/pipeline", request -> increment(request, counter));
  }

  /** Returns a client that writes tokens with SQL over HTTP. */
  static WebPortClient tokenWriter(List<URI> ports, String database, TokenChecker checker) {
    return new WebPortClient(
        ports, "/db/" + database + "/v2/pipeline", request -> writeToken(request, checker));
  }

  /** Returns a client that follows the bank's feed as server-sent events. */
  static WebPortClient subscriber(List<URI> ports, FeedChecker feed) {
    return new WebPortClient(ports, "/events/feeds/bank_feed", request -> follow(request, feed));
  }

  @Override
  public void act() {
    try {
      HttpURLConnection request =
          (HttpURLConnection) ports.next().resolve(path).toURL().openConnection(Proxy.NO_PROXY);
      request.setConnectTimeout(TIMEOUT_MILLIS);
      request.setReadTimeout(TIMEOUT_MILLIS);
      try {
        exchange.run(request);
      } finally {
        request.disconnect();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void increment(HttpURLConnection request, CounterChecker counter)
      throws IOException {
    byte[] body = connect(request, "UPDATE counter SET n = n + 1 WHERE name = 'web' RETURNING n");
    counter.attempt();
    request.getOutputStream().write(body);
    JsonNode response = JSON.readTree(request.getInputStream());
    JsonNode value = response.at("/results/0/response/result/rows/0/0/value");
    if (value.isMissingNode()) {
      throw new IOException("the increment failed: " + response);
    }
    counter.acknowledge(value.asLong());
  }

  /** If no response arrives, the outcome stays unknown. */
  private static void writeToken(HttpURLConnection request, TokenChecker checker)
      throws IOException {
    String token = checker.begin(TokenChecker.WEB_PORT, null);
    byte[] body = connect(request, "SELECT store_function('" + token + "')");
    request.getOutputStream().write(body);
    int status = request.getResponseCode();
    if (status / 100 == 4 || status == HttpURLConnection.HTTP_UNAVAILABLE) {
      // These statuses promise what 08006 does: nothing was executed.
      checker.end(token, "08006", "");
      throw new IOException("the write was refused with status " + status);
    }
    JsonNode result = JSON.readTree(request.getInputStream()).at("/results/0");
    if (!result.at("/type").asText().equals("ok")) {
      Matcher state = SQL_STATE.matcher(result.at("/error/message").asText());
      checker.end(token, state.find() ? state.group(1) : "no SQLSTATE", result.toString());
      throw new IOException("the write failed: " + result);
    }
    checker.end(token, TokenChecker.SUCCESS, "");
  }

  /** Returns the body that executes the statement. */
  private static byte[] connect(HttpURLConnection request, String sql) throws IOException {
    byte[] body = PIPELINE.formatted(sql).getBytes(StandardCharsets.UTF_8);
    request.setDoOutput(true);
    request.setRequestProperty("Content-Type", "application/json");
    // Streaming keeps the JDK from silently repeating a request whose response was lost.
    request.setFixedLengthStreamingMode(body.length);
    request.connect();
    return body;
  }

  private static void follow(HttpURLConnection request, FeedChecker feed) throws IOException {
    request.setRequestProperty("Last-Event-ID", String.valueOf(feed.position()));
    long end = feed.position() + EVENTS_PER_STREAM;
    BufferedReader lines =
        new BufferedReader(new InputStreamReader(request.getInputStream(), StandardCharsets.UTF_8));
    while (feed.position() < end) {
      String line = lines.readLine();
      // A line that begins with a colon is the heartbeat of an idle stream.
      if (line == null || line.startsWith(":")) {
        return;
      }
      if (line.startsWith("data:")) {
        JsonNode change = JSON.readTree(line.substring("data:".length()));
        if (change.has("op")) {
          feed.update(
              change.get("position").asLong(),
              change.at("/new_row/id").asLong(),
              change.at("/old_row/balance").asLong(),
              change.at("/new_row/balance").asLong(),
              change.get("ends_tx").asBoolean());
        }
      }
    }
  }

  @Override
  public void close() {}
}
