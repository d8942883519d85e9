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

/** Sends each request to the next node's web port. */
final class WebPortClient implements Clients.Client {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int TIMEOUT_MILLIS = 10_000;
  private static final int EVENTS_PER_STREAM = 15;
  private static final String INCREMENT =
      """
      {"requests": [
        {"type": "execute",
         "stmt": {"sql": "UPDATE counter SET n = n + 1 WHERE name = 'web' RETURNING n"}},
        {"type": "close"}]}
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
    byte[] body = INCREMENT.getBytes(StandardCharsets.UTF_8);
    request.setDoOutput(true);
    request.setRequestProperty("Content-Type", "application/json");
    // Streaming keeps the JDK from silently repeating a request whose response was lost.
    request.setFixedLengthStreamingMode(body.length);
    request.connect();
    counter.attempt();
    request.getOutputStream().write(body);
    JsonNode response = JSON.readTree(request.getInputStream());
    JsonNode value = response.at("/results/0/response/result/rows/0/0/value");
    if (value.isMissingNode()) {
      throw new IOException("the increment failed: " + response);
    }
    counter.acknowledge(value.asLong());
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
