package dev.lockstep.web;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.HashMap;
import java.util.Map;

/** An HTTP client of a web port, which sends the same headers with each request. */
public record WebClient(URI base, Map<String, String> headers) {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final HttpClient HTTP =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .proxy(HttpClient.Builder.NO_PROXY)
          .build();

  /** A whole response. */
  public record Response(int status, java.net.http.HttpHeaders headers, String body) {
    public JsonNode json() {
      return parse(body);
    }
  }

  public WebClient(URI base) {
    this(base, Map.of());
  }

  public WebClient with(String header, String value) {
    Map<String, String> more = new HashMap<>(headers);
    more.put(header, value);
    return new WebClient(base, more);
  }

  public WebClient as(String token) {
    return with("Authorization", "Bearer " + token);
  }

  public Response get(String path) {
    return send("GET", path, "");
  }

  /** Posts a text as it is, and anything else as JSON. */
  public Response post(String path, Object body) {
    return send("POST", path, body instanceof String text ? text : toJson(body));
  }

  Response send(String method, String path, String body) {
    HttpResponse<String> response = send(method, path, body, HttpResponse.BodyHandlers.ofString());
    return new Response(response.statusCode(), response.headers(), response.body());
  }

  <T> HttpResponse<T> send(
      String method, String path, String body, HttpResponse.BodyHandler<T> handler) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(base.resolve(path))
            .timeout(TestPorts.PATIENCE)
            .method(method, HttpRequest.BodyPublishers.ofString(body));
    headers.forEach(request::header);
    try {
      return HTTP.send(request.build(), handler);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /** Runs statements that must succeed on a new stream, and returns the last one's first value. */
  public String run(String... statements) {
    try (ClientStream stream = stream()) {
      return stream.run(statements);
    }
  }

  /** The response to a pipeline of one statement, whatever its status. */
  Response attempt(String sql) {
    return stream().post(ClientStream.execute(sql), ClientStream.CLOSE);
  }

  ClientStream stream() {
    return new ClientStream(this, null);
  }

  static String toJson(Object value) {
    return JSON.valueToTree(value).toString();
  }

  static JsonNode parse(String json) {
    try {
      return JSON.readTree(json);
    } catch (IOException e) {
      throw new AssertionError("not JSON: " + json, e);
    }
  }
}
