package dev.lockstep.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.http.HttpResponse;
import java.util.HashMap;
import java.util.Map;

/** The client's side of a stream of server-sent events. */
final class EventClient implements AutoCloseable {
  record ReceivedEvent(String type, String id, JsonNode data) {}

  private final BufferedReader lines;

  /** Opens a stream, and repeats the request while closed streams still hold their connections. */
  EventClient(WebClient client, String path, String body) {
    HttpResponse<InputStream> response =
        await()
            .atMost(TestPorts.PATIENCE)
            .until(
                () ->
                    client.send(
                        body.isEmpty() ? "GET" : "POST",
                        path,
                        body,
                        HttpResponse.BodyHandlers.ofInputStream()),
                answer -> answer.statusCode() != 503);
    assertThat(response.statusCode()).isEqualTo(200);
    assertThat(response.headers().firstValue("Content-Type")).hasValue("text/event-stream");
    lines = new BufferedReader(new InputStreamReader(response.body(), UTF_8));
  }

  /** Waits for the next event. Returns null at the end of the stream. */
  ReceivedEvent next() throws IOException {
    Map<String, String> fields = new HashMap<>();
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      String[] field = line.split(": ", 2);
      if (field.length == 2) {
        fields.put(field[0], field[1]);
      } else if (line.isEmpty() && !fields.isEmpty()) {
        return new ReceivedEvent(
            fields.get("event"), fields.get("id"), WebClient.parse(fields.get("data")));
      }
    }
    return null;
  }

  @Override
  public void close() throws IOException {
    lines.close();
  }
}
