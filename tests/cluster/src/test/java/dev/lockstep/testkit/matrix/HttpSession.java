package dev.lockstep.testkit.matrix;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A stream at a web port. */
final class HttpSession implements Session {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final URI port;
  private final String user;
  private String baton;

  HttpSession(URI port, String user) {
    this.port = port;
    this.user = user;
  }

  @Override
  public Outcome run(String sql) {
    return send(Map.of("type", "execute", "stmt", Map.of("sql", sql)));
  }

  private Outcome send(Map<String, ?> request) {
    Map<String, Object> pipeline = new HashMap<>(Map.of("requests", List.of(request)));
    pipeline.put("baton", baton);
    try {
      HttpURLConnection http =
          (HttpURLConnection) port.resolve("v3/pipeline").toURL().openConnection(Proxy.NO_PROXY);
      http.setRequestProperty("Authorization", "Bearer " + user + ":" + Database.PASSWORD);
      http.setRequestProperty("Content-Type", "application/json");
      http.setDoOutput(true);
      JSON.writeValue(http.getOutputStream(), pipeline);
      int status = http.getResponseCode();
      try (InputStream body = status == 200 ? http.getInputStream() : http.getErrorStream()) {
        JsonNode response = JSON.readTree(body);
        baton = response.path("baton").textValue();
        return switch (status) {
          case 200 -> outcomeOf(response.at("/results/0"));
          case 401, 403 -> new Outcome(Outcome.DENIED, response.toString());
          default -> new Outcome("HTTP " + status, response.toString());
        };
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Outcome outcomeOf(JsonNode result) {
    if (result.has("error")) {
      return new Outcome(
          result.at("/error/sqlstate").asText(), result.at("/error/message").asText());
    }
    return Outcome.rows(
        result
            .at("/response/result/rows")
            .valueStream()
            .map(row -> row.valueStream().map(cell -> cell.path("value").asText("null")).toList())
            .toList());
  }

  @Override
  public void close() {
    if (baton != null) {
      send(Map.of("type", "close"));
    }
  }
}
