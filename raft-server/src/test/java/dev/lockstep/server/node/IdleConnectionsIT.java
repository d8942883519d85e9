package dev.lockstep.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import com.sun.management.UnixOperatingSystemMXBean;
import dev.lockstep.protocol.Frame;
import dev.lockstep.protocol.WireWriter;
import dev.lockstep.server.ProtocolClient;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What many clients cost that do nothing; prints it. */
@Tag("slow")
final class IdleConnectionsIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  private static final int CONNECTIONS = 5_000;

  /** Heap of a connection, the half that the test itself needs for it included. */
  private static final long BYTES_EACH_MAX = 16 << 10;

  @TempDir Path data;

  private static boolean hasFiles() {
    return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
        && system.getMaxFileDescriptorCount() > 2 * CONNECTIONS + 1_000;
  }

  @Test
  void fiveThousandIdleConnectionsCostNoThreadAndLittleMemory() throws Exception {
    assumeThat(hasFiles()).as("open files are allowed to both ends of each connection").isTrue();
    NodeConfig config =
        TestNodes.single(data).withLimits(NodeLimits.DEFAULT.withConnectionsMax(CONNECTIONS + 1));
    List<SocketChannel> clients = new ArrayList<>(CONNECTIONS);
    try (LockstepNode node = LockstepNode.start(config);
        ProtocolClient active = ProtocolClient.connect(node.clientPort(), TestNodes.DATABASE)) {
      TestNodes.awaitLead(node);
      active.openSession();
      active.execute("CREATE TABLE t(a)");
      long heapBefore = usedHeap();
      int threadsBefore = Thread.activeCount();
      long begun = System.nanoTime();
      ByteBuffer hello = hello();
      for (int i = 0; i < CONNECTIONS; i++) {
        clients.add(connect(node.clientPort(), hello.duplicate()));
      }
      await()
          .atMost(PATIENCE)
          .untilAsserted(() ->
              assertThat(node.status().values())
                  .containsEntry("connections", String.valueOf(CONNECTIONS + 1)));
      long millis = (System.nanoTime() - begun) / 1_000_000;
      long bytesEach = (usedHeap() - heapBefore) / CONNECTIONS;
      int threadsMore = Thread.activeCount() - threadsBefore;

      begun = System.nanoTime();
      active.execute("INSERT INTO t VALUES (1)");
      long insertMillis = (System.nanoTime() - begun) / 1_000_000;
      System.out.println(
          CONNECTIONS
              + " idle connections: "
              + bytesEach
              + " bytes of heap each, "
              + threadsMore
              + " more threads, opened in "
              + millis
              + " ms; an INSERT beside them took "
              + insertMillis
              + " ms");
      assertThat(bytesEach).isLessThan(BYTES_EACH_MAX);
      // Those that came with the first requests: workers, not one for each connection.
      assertThat(threadsMore).isLessThan(20);
    } finally {
      for (SocketChannel client : clients) {
        client.close();
      }
    }
  }

  private static ByteBuffer hello() {
    WireWriter out = new WireWriter();
    Frame.encode(out, 1, ProtocolClient.helloOf(TestNodes.DATABASE));
    return ByteBuffer.wrap(out.toByteArray());
  }

  private static SocketChannel connect(int port, ByteBuffer hello) throws IOException {
    SocketChannel channel = SocketChannel.open(new InetSocketAddress("127.0.0.1", port));
    while (hello.hasRemaining()) {
      channel.write(hello);
    }
    return channel;
  }

  private static long usedHeap() {
    System.gc();
    return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
  }
}
