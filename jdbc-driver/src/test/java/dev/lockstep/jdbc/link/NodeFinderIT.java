package dev.lockstep.jdbc.link;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.jdbc.fake.FakeCluster;
import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.ServerMessage.Failure;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class NodeFinderIT {
  private static final int PATIENCE_MILLIS = 60_000;

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void nodeThatWasRecentlyUnreachableIsAskedBeforeALoginFails(boolean needsLeader)
      throws Exception {
    try (FakeCluster nodes = new FakeCluster(2)) {
      nodes.greetWith(1, new Failure(FailureKind.UNAVAILABLE, "57P03", "not open"));
      NodeAddress leader = new NodeAddress("127.0.0.1", nodes.node(0).port());
      List<NodeAddress> seeds = List.of(leader, new NodeAddress("127.0.0.1", nodes.node(1).port()));
      Cluster cluster = new Cluster(seeds);
      NodeFinder finder = new NodeFinder(cluster, options(seeds));
      // Each failure doubles the time for which the node is left out.
      for (int i = 0; i < 6; i++) {
        cluster.unreachable(leader);
      }
      long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(PATIENCE_MILLIS);

      Link link =
          (needsLeader
                  ? finder.openLeader(deadline, false, () -> false)
                  : finder.openAny(deadline, false))
              .orElseThrow();
      link.close();

      assertThat(link.address()).isEqualTo(leader);
    }
  }

  @Test
  void roundThatTheDeadlineCutsShortDoesNotHideAnEarlierRefusal() throws Exception {
    try (FakeCluster nodes = new FakeCluster(1)) {
      nodes.greetWith(0, new Failure(FailureKind.UNAVAILABLE, "57P03", "not open"));
      List<NodeAddress> seeds = List.of(new NodeAddress("127.0.0.1", nodes.node(0).port()));
      NodeFinder finder = new NodeFinder(new Cluster(seeds), options(seeds));
      List<IOException> silence = List.of(new IOException("no answer"));
      long past = System.nanoTime();
      long future = past + TimeUnit.MILLISECONDS.toNanos(PATIENCE_MILLIS);
      assertThat(finder.allFailed(silence, past).getMessage()).contains("no answer");

      assertThat(finder.openAny(future, false)).isEmpty();

      assertThat(finder.allFailed(silence, past).getSQLState()).isEqualTo("57P03");
      assertThat(finder.allFailed(silence, future).getMessage()).contains("no answer");
    }
  }

  private static ClientOptions options(List<NodeAddress> seeds) throws SQLException {
    return new ClientOptions(
        seeds,
        "shop",
        "",
        new Credentials(null, null, TlsClient.of(SslMode.DISABLE, "")),
        Map.of(),
        PATIENCE_MILLIS,
        PATIENCE_MILLIS,
        0,
        PATIENCE_MILLIS,
        false,
        ReadTarget.PRIMARY,
        false,
        null,
        0,
        null,
        false,
        0);
  }
}
