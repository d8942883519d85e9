package dev.lockstep.server.node.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.log.ReplicatedLog;
import dev.lockstep.server.log.jraft.JRaftLog;
import dev.lockstep.server.node.LockstepNode;
import dev.lockstep.server.node.LogFactory;
import dev.lockstep.server.node.PeerLogin;
import dev.lockstep.server.node.TestNodes;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A leader that refuses reads for a moment, as it does until its first entry has committed. */
final class BusyLeaderIT {
  private final AtomicInteger refusalsLeft = new AtomicInteger();

  @Test
  void backupRepeatsItsRead(@TempDir Path directory) throws Exception {
    LogFactory logs = (options, machine) -> busy(JRaftLog.open(options, machine));
    try (LockstepNode node = LockstepNode.start(TestNodes.single(directory), logs)) {
      TestNodes.awaitLead(node);
      InetSocketAddress address = new InetSocketAddress("127.0.0.1", node.clientPort());
      refusalsLeft.set(3);

      assertThat(ClusterBackup.databasesOf(PeerLogin.NOBODY, address))
          .containsExactly(TestNodes.DATABASE);
      assertThat(refusalsLeft).hasNegativeValue();
    }
  }

  private ReplicatedLog busy(ReplicatedLog log) {
    return (ReplicatedLog)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {ReplicatedLog.class},
            (proxy, method, arguments) -> {
              if (arguments != null
                  && arguments[0] instanceof ReplicatedLog.ReadIndexCompletion read
                  && refusalsLeft.getAndDecrement() > 0) {
                read.completed(0, new LogFailure(LogFailure.Kind.BUSY, "nothing committed yet"));
                return null;
              }
              return method.invoke(log, arguments);
            });
  }
}
