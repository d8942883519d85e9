package dev.lockstep.cli.s3;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code lockstep doctor} and the store of a node's archive. */
@Tag("slow")
final class DoctorInBucketIT {
  @TempDir private Path directory;

  /** As with credentials that may write and delete, and nothing else. */
  @Test
  void nothingIsLeftInAStoreThatRefusesToList() throws Exception {
    List<String> asked = new CopyOnWriteArrayList<>();
    HttpServer store =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    store.createContext(
        "/",
        exchange -> {
          String method = exchange.getRequestMethod();
          exchange.getRequestBody().readAllBytes();
          asked.add(method);
          exchange.sendResponseHeaders(method.equals("GET") ? 403 : 200, -1);
          exchange.close();
        });
    store.start();
    String url = "s3://shop/path?endpoint=http://127.0.0.1:" + store.getAddress().getPort();
    Path settings = Files.writeString(directory.resolve("node.properties"), "archive = " + url);
    try (Credentials right = new Credentials(S3Server.KEY, S3Server.SECRET)) {
      CommandRun run = CommandRun.of("doctor", "--config", settings.toString());

      assertThat(run.out()).contains("BAD      archive", "the store refuses these credentials");
      assertThat(asked).containsExactly("PUT", "GET", "DELETE");
    } finally {
      store.stop(0);
    }
  }
}
