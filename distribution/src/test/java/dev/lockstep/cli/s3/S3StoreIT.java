package dev.lockstep.cli.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.lockstep.server.store.ObjectStore;
import dev.lockstep.server.store.StoreLocation;
import dev.lockstep.testkit.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The store by itself: what goes there and comes back, and what is said when it does not. */
@Tag("slow")
final class S3StoreIT {
  @TempDir static Path shared;
  private static S3Server server;

  @TempDir Path directory;

  @BeforeAll
  static void start() throws Exception {
    server = S3Server.start(shared, "shop");
  }

  @AfterAll
  static void stop() throws Exception {
    if (server != null) {
      server.close();
    }
  }

  @Test
  void filesComeBackAlsoThoseThatGoInParts() throws Exception {
    try (Credentials right = new Credentials(S3Server.KEY, S3Server.SECRET);
        ObjectStore store = open("shop/some/path", server.endpoint())) {
      Path small = file("small", 5);
      Path large = file("large", (int) (2 * S3Upload.PART_BYTES + 7));

      store.put("a/small", small);
      store.put("a/large", large);
      store.put("b", file("empty", 0));

      assertThat(store.list("")).containsExactly("a/large", "a/small", "b");
      assertThat(store.list("a/s")).containsExactly("a/small");
      Path back = directory.resolve("back");
      store.get("a/large", back);
      assertThat(Files.mismatch(large, back)).isEqualTo(-1);
      store.get("a/small", back);
      assertThat(Files.mismatch(small, back)).isEqualTo(-1);
      store.get("b", back);
      assertThat(back).isEmptyFile();

      store.remove("a/small");
      store.remove("a/small");
      assertThat(store.list("")).containsExactly("a/large", "b");
      assertThatThrownBy(() -> store.get("a/small", back))
          .isInstanceOf(IOException.class)
          .hasMessageStartingWith("there is no s3://shop/some/path/a/small");
    }
  }

  @Test
  void bucketThatIsNotThereIsNamed() {
    try (Credentials right = new Credentials(S3Server.KEY, S3Server.SECRET);
        ObjectStore store = open("nowhere/path", server.endpoint())) {
      assertThatThrownBy(() -> store.list(""))
          .isInstanceOf(IOException.class)
          .hasMessageContaining("there is no bucket nowhere")
          .hasMessageContaining("make it");
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void wrongSecretIsSaidToBeOneAndNotShown() throws Exception {
    try (Credentials wrong = new Credentials(S3Server.KEY, "wrong-secret");
        ObjectStore store = open("shop/path", server.endpoint())) {
      assertThatThrownBy(() -> store.put("a", file("a", 3)))
          .isInstanceOf(IOException.class)
          .hasMessageContaining("the store refuses these credentials (403")
          .message()
          .doesNotContain("wrong-secret", S3Server.KEY);
    }
  }

  @Test
  void storeThatIsNotReachedIsSaidToBeSo() throws Exception {
    int free = FreePorts.find(1).get(0);
    try (Credentials right = new Credentials(S3Server.KEY, S3Server.SECRET);
        ObjectStore store = open("shop/path", "http://127.0.0.1:" + free)) {
      assertThatThrownBy(() -> store.list(""))
          .isInstanceOf(IOException.class)
          .hasMessageContaining("s3://shop/path: the store cannot be reached")
          .hasMessageContaining("AWS_ENDPOINT_URL_S3");
    }
  }

  @Test
  void answerThatBreaksOffIsNoFile() throws Exception {
    try (Credentials right = new Credentials(S3Server.KEY, S3Server.SECRET);
        BreakingServer breaking = new BreakingServer(false);
        ObjectStore store = open("shop/path", breaking.endpoint())) {
      assertThatThrownBy(() -> store.get("a", directory.resolve("a")))
          .isInstanceOf(IOException.class)
          .hasMessageContaining("s3://shop/path/a")
          .hasMessageContaining("the connection broke after 3 bytes");
    }
  }

  @Test
  void answerThatBreaksOffIsContinued() throws Exception {
    try (Credentials right = new Credentials(S3Server.KEY, S3Server.SECRET);
        BreakingServer breaking = new BreakingServer(true);
        ObjectStore store = open("shop/path", breaking.endpoint())) {
      store.get("a", directory.resolve("a"));

      assertThat(directory.resolve("a")).hasContent(BreakingServer.CONTENT);
    }
  }

  /** The library gives up after the fourth answer, within a second. */
  @Test
  void storeThatHasTooMuchToDoIsAskedAgainWhereWorkTakesLong() throws Exception {
    AtomicInteger asked = new AtomicInteger();
    HttpServer busy =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    busy.createContext(
        "/",
        exchange -> {
          boolean refuses = asked.incrementAndGet() <= 4;
          String answer =
              refuses
                  ? "<Error><Code>SlowDown</Code><Message>Reduce your request"
                      + " rate.</Message></Error>"
                  : "<ListBucketResult><IsTruncated>false</IsTruncated></ListBucketResult>";
          exchange.sendResponseHeaders(refuses ? 503 : 200, answer.length());
          exchange.getResponseBody().write(answer.getBytes(StandardCharsets.US_ASCII));
          exchange.close();
        });
    busy.start();
    String url = "s3://shop/path?endpoint=http://127.0.0.1:" + busy.getAddress().getPort();
    try (Credentials right = new Credentials(S3Server.KEY, S3Server.SECRET);
        ObjectStore store = ObjectStore.openPatiently(StoreLocation.parse(url))) {
      assertThat(store.list("")).isEmpty();
      assertThat(asked).hasValue(5);
    } finally {
      busy.stop(0);
    }
  }

  @Test
  void closedStoreSendsNothingMore() throws Exception {
    ObjectStore store = open("shop/path", server.endpoint());
    store.close();

    assertThatThrownBy(() -> store.put("a", file("a", 3)))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("not used any more");
  }

  private static ObjectStore open(String place, String endpoint) throws IOException {
    return ObjectStore.open(StoreLocation.parse("s3://" + place + "?endpoint=" + endpoint));
  }

  private Path file(String name, int bytes) throws IOException {
    byte[] content = new byte[bytes];
    new Random(bytes).nextBytes(content);
    return Files.write(directory.resolve(name), content);
  }
}
