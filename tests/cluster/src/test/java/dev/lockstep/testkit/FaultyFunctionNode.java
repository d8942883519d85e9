package dev.lockstep.testkit;

import dev.lockstep.server.apply.Replica;
import dev.lockstep.server.apply.ReplicaListener;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.log.CommittedEntry;
import dev.lockstep.server.log.ForwardingStateMachine;
import dev.lockstep.server.log.StateMachine;
import dev.lockstep.server.log.jraft.JRaftLog;
import dev.lockstep.server.node.LockstepNode;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeConfig.Member;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.sqlite.Function;

/**
 * A node on which {@code unicode('full')} reports a full disk, and {@code unicode('halt')} ends the
 * process. Each does so only in a log entry, and while a file such as {@code n1.full} exists. The
 * function {@code subtype()}, which is not listed as plain, gives each node another value.
 */
final class FaultyFunctionNode implements ReplicaListener {
  private final Replica replica;
  private final Path data;

  private FaultyFunctionNode(Replica replica, Path data) {
    this.replica = replica;
    this.data = data;
  }

  /** Takes the data directory, which is named after the node, and two ports for each member. */
  public static void main(String[] arguments) throws Exception {
    Path data = Path.of(arguments[0]);
    List<Member> members = members(Stream.of(arguments).skip(1).map(Integer::valueOf).toList());
    try (LockstepNode node =
        LockstepNode.start(
            new NodeConfig("test", data.getFileName().toString(), members, data)
                .withStandardMode(false),
            (options, machine) -> JRaftLog.open(options, plant(machine, data)))) {
      // Run until the test's process is gone.
      System.in.readAllBytes();
      node.kill();
    }
  }

  static List<Member> members(List<Integer> ports) {
    return IntStream.range(0, ports.size() / 2)
        .mapToObj(
            i -> new Member("n" + (i + 1), "127.0.0.1", ports.get(2 * i), ports.get(2 * i + 1)))
        .toList();
  }

  private static StateMachine plant(StateMachine machine, Path data) {
    try {
      Field delegate = ForwardingStateMachine.class.getDeclaredField("delegate");
      delegate.setAccessible(true);
      Replica replica = (Replica) delegate.get(machine);
      replica.addListener(new FaultyFunctionNode(replica, data));
      return machine;
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void applying(CommittedEntry entry, Command command) {
    Connection connection = replica.access().connection().writer().connection();
    Thread applier = Thread.currentThread();
    try {
      limitPages(connection, Integer.MAX_VALUE);
      Function.create(
          connection,
          "subtype",
          new Function() {
            @Override
            protected void xFunc() throws SQLException {
              result(data.toString());
            }
          },
          1,
          0);
      Function.create(
          connection,
          "unicode",
          new Function() {
            @Override
            protected void xFunc() throws SQLException {
              String fault = value_text(0);
              if (Thread.currentThread().equals(applier)
                  && Files.exists(Path.of(data + "." + fault))) {
                if (fault.equals("halt")) {
                  Runtime.getRuntime().halt(1);
                }
                limitPages(connection, 1);
              }
              result(new byte[100_000]);
            }
          },
          1,
          0);
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  private static void limitPages(Connection connection, int pages) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute("PRAGMA max_page_count = " + pages);
    }
  }
}
