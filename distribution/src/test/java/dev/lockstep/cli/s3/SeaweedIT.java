package dev.lockstep.cli.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.store.ObjectStore;
import dev.lockstep.server.store.StoreLocation;
import dev.lockstep.server.tls.TlsFiles;
import dev.lockstep.testkit.TestAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;

/** The store of others as it behaves, not as we think that it does. */
@Tag("slow")
@Tag("release")
final class SeaweedIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  @TempDir static Path shared;
  private static SeaweedServer server;
  private static TlsFiles tls;

  @TempDir Path directory;

  @BeforeAll
  static void start() throws Exception {
    tls = new TestAuthority("stores").node(shared, "store");
    server = SeaweedServer.start(shared, tls);
    try (Credentials right = new Credentials(S3Server.KEY, S3Server.SECRET);
        S3Client s3 = S3Clients.open(location(server.endpoint(), ""), false)) {
      s3.createBucket(request -> request.bucket("shop"));
      s3.putBucketVersioning(request ->
          request
              .bucket("shop")
              .versioningConfiguration(
                  versioning -> versioning.status(BucketVersioningStatus.ENABLED)));
    }
  }

  @AfterAll
  static void stop() throws Exception {
    if (server != null) {
      server.close();
    }
  }

  @Test
  void filesOfAnyNameComeBackFromABucketWithVersions() throws Exception {
    try (Credentials right = new Credentials(S3Server.KEY, S3Server.SECRET);
        ObjectStore store = ObjectStore.open(location(server.endpoint(), "Büro"))) {
      Path small = file("small", 5);
      Path large = file("large", (int) (2 * S3Upload.PART_BYTES + 7));
      store.put("größe +%41.db", small);
      store.put("größe +%41.db", large);
      store.put("b", small);

      assertThat(store.list("")).containsExactly("b", "größe +%41.db");
      Path back = directory.resolve("back");
      store.get("größe +%41.db", back);
      assertThat(Files.mismatch(large, back)).isEqualTo(-1);
      store.remove("größe +%41.db");
      assertThat(store.list("")).containsExactly("b");
      assertThatThrownBy(() -> store.get("größe +%41.db", back))
          .hasMessageStartingWith("there is no s3://shop/Büro/größe +%41.db");
    }
  }

  @Test
  void longWorkGoesOnWhenTheStoreWasAway() throws Exception {
    try (Credentials right = new Credentials(S3Server.KEY, S3Server.SECRET);
        ObjectStore store = ObjectStore.openPatiently(location(server.endpoint(), "long"))) {
      Path file = file("file", 1_000_000);
      store.put("before", file);
      server.kill();
      CompletableFuture<Void> put = CompletableFuture.runAsync(() -> put(store, file));
      // Longer than a store that never answered is waited for.
      await().pollDelay(6, TimeUnit.SECONDS).until(() -> true);
      assertThat(put).isNotDone();
      server.start();

      await().atMost(PATIENCE).until(put::isDone);
      put.join();
      assertThat(store.list("")).containsExactly("after", "before");
    }
  }

  private static void put(ObjectStore store, Path file) {
    try {
      store.put("after", file);
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }

  @Test
  void authorityThatJavaDoesNotKnowCanBeNamed() throws Exception {
    try (Credentials right = new Credentials(S3Server.KEY, S3Server.SECRET)) {
      try (ObjectStore store = ObjectStore.open(location(server.tlsEndpoint(), "tls"))) {
        assertThatThrownBy(() -> store.list(""))
            .hasMessageContaining("the certificate of the store is not trusted")
            .hasMessageContaining("with AWS_CA_BUNDLE");
      }
      System.setProperty(StoreAuthority.PROPERTY, tls.authority().toString());
      try (ObjectStore store = ObjectStore.open(location(server.tlsEndpoint(), "tls"))) {
        store.put("a", file("a", 3));
        assertThat(store.list("")).containsExactly("a");
      } finally {
        System.clearProperty(StoreAuthority.PROPERTY);
      }
    }
  }

  private static StoreLocation location(String endpoint, String path) {
    return new StoreLocation("shop", path, endpoint, "us-east-1", null);
  }

  private Path file(String name, int bytes) throws IOException {
    byte[] content = new byte[bytes];
    new Random(bytes).nextBytes(content);
    return Files.write(directory.resolve(name), content);
  }
}
