package dev.lockstep.server.node.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.FixContent;
import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.log.Proposal;
import dev.lockstep.server.log.ReplicatedLog;
import dev.lockstep.server.log.jraft.JRaftLog;
import dev.lockstep.server.node.LockstepNode;
import dev.lockstep.server.node.LogFactory;
import dev.lockstep.server.node.PeerLogin;
import dev.lockstep.server.node.TestNodes;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ClusterComparisonIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  private final AtomicInteger attempts = new AtomicInteger();

  @Test
  void comparisonWaitsForALongWrite(@TempDir Path directory) throws Exception {
    LogFactory logs = (options, machine) -> busyTwice(JRaftLog.open(options, machine));
    try (LockstepNode node = LockstepNode.start(TestNodes.single(directory), logs)) {
      TestNodes.awaitLead(node);
      ClusterComparison comparison =
          new ClusterComparison(PeerLogin.NOBODY, TestNodes.DATABASE, (int) PATIENCE.toMillis());

      assertThat(comparison.run(new InetSocketAddress("127.0.0.1", node.clientPort())).same())
          .isTrue();
      assertThat(attempts).hasValue(3);
    }
  }

  /** Refuses the comparison's first two proposals, as the barrier of a long write does. */
  private ReplicatedLog busyTwice(ReplicatedLog log) {
    return (ReplicatedLog)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {ReplicatedLog.class},
            (proxy, method, arguments) -> {
              if (method.getName().equals("propose")
                  && arguments[1] instanceof Proposal proposal
                  && Command.decode(proposal.command()) instanceof FixContent
                  && attempts.incrementAndGet() <= 2) {
                proposal.failed(new LogFailure(LogFailure.Kind.BUSY, "waits for a long write"));
                return null;
              }
              return method.invoke(log, arguments);
            });
  }
}
