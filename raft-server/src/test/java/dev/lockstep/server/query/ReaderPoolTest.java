package dev.lockstep.server.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.share.NodeShares;
import dev.lockstep.server.share.Resource;
import dev.lockstep.server.share.Share;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ReaderPoolTest {
  private final ReaderPool readers =
      new ReaderPool(() -> Path.of("none"), 1, 1, new NodeShares().open());

  @AfterEach
  void close() {
    readers.close();
  }

  private CompletableFuture<ReaderPool.Lease> waiting() {
    CompletableFuture<ReaderPool.Lease> lease = CompletableFuture.supplyAsync(readers::take);
    await().until(() -> readers.waiting() == 1);
    return lease;
  }

  @Test
  void waiterGetsAReaderThatAnotherDatabaseHasFreed() {
    NodeShares node = new NodeShares();
    Share other = node.open().of(Resource.READERS);
    other.set(3);
    try (ReaderPool pool = new ReaderPool(() -> Path.of("none"), 4, 1, node.open())) {
      assertThat(pool.take()).isNotNull();
      CompletableFuture<ReaderPool.Lease> second = CompletableFuture.supplyAsync(pool::take);
      await().until(() -> pool.waiting() == 1);

      other.set(0);
      pool.sweep(0);

      assertThat(second.join()).isNotNull();
    }
  }

  @Test
  void whoeverFindsNoReaderFreeGetsTheNextOne() {
    ReaderPool.Lease first = readers.take();
    CompletableFuture<ReaderPool.Lease> second = waiting();
    assertThat(readers.take()).isNull();

    first.release();
    second.join().release();
    assertThat(readers.leased()).isZero();
  }

  @Test
  void nobodyWaitsForAPoolThatIsClosed() {
    ReaderPool.Lease first = readers.take();
    CompletableFuture<ReaderPool.Lease> second = waiting();

    readers.close();
    assertThat(second.join()).isNull();
    assertThat(readers.take()).isNull();
    first.release();
  }
}
