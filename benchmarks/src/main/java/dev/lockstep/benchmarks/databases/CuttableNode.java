package dev.lockstep.benchmarks.databases;

import dev.lockstep.server.log.jraft.JRaftLog;
import dev.lockstep.server.log.jraft.transport.PeerAccess;
import dev.lockstep.server.node.LockstepNode;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeStartException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Scanner;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * A node with default settings whose Raft traffic can be cut without root. Each line of its input
 * is the Raft port of the node to cut off, or 0. Arguments: id, directory, all members.
 */
public final class CuttableNode {
  private CuttableNode() {}

  public static void main(String[] arguments) throws NodeStartException {
    NodeConfig config =
        new NodeConfig(
            "benchmark",
            arguments[0],
            Stream.of(arguments).skip(2).map(NodeConfig.Member::parse).toList(),
            Path.of(arguments[1]));
    int own = config.self().raftPort();
    AtomicInteger cut = new AtomicInteger();
    PeerAccess access =
        config.security().peerAccess((host, port) -> cut.get() != port && cut.get() != own);
    LockstepNode.start(config, (options, machine) -> JRaftLog.open(options, machine, access));
    Scanner input = new Scanner(System.in, StandardCharsets.UTF_8);
    while (input.hasNextInt()) {
      cut.set(input.nextInt());
    }
    // The benchmark has ended.
    System.exit(0);
  }
}
