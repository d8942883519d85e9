package dev.lockstep.cli.init;

import dev.lockstep.server.cli.common.Settings;
import dev.lockstep.server.cli.start.StartCommand;
import dev.lockstep.server.node.NodeConfig.Member;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine;

/**
 * What the settings files in a {@link ClusterDirectory} say about the cluster. There is no separate
 * list of nodes, so deleting a node's directory is enough to forget the node.
 *
 * @param lastNumber the highest number in a node's name, including founders that were deleted
 */
record Inventory(SharedSettings shared, List<NodeDirectory> directories, int lastNumber) {
  static Inventory read(Path cluster) throws IOException {
    CommandLine start = new CommandLine(new StartCommand());
    List<NodeDirectory> directories = new ArrayList<>();
    SharedSettings shared = null;
    int lastNumber = 0;
    for (Path file : settingsFiles(cluster)) {
      Settings settings = Settings.read(start, List.of(Settings.FLAG, file.toString()), Map.of());
      String id = settings.value("--node").orElse("");
      List<Member> named = namedNodes(settings, id);
      Member self =
          named.stream()
              .filter(node -> node.id().equals(id))
              .findFirst()
              .orElseThrow(() -> new IOException(file + " does not have the node's address"));
      directories.add(new NodeDirectory(file.getParent(), self));
      shared = shared == null ? SharedSettings.of(settings) : shared;
      lastNumber = named.stream().mapToInt(Inventory::number).reduce(lastNumber, Math::max);
      // The first nodes are numbered from 1, and each has all of them in its list.
      lastNumber = Math.max(lastNumber, settings.value("--join").orElse("").split(",").length);
    }
    if (directories.isEmpty()) {
      throw new IOException(
          cluster + " has no node's directory; give the --dir that 'lockstep init' has written");
    }
    return new Inventory(shared, directories, lastNumber);
  }

  List<Member> nodes() {
    return directories.stream().map(NodeDirectory::node).toList();
  }

  /** Skips hidden directories, which a killed command may have left incomplete. */
  private static List<Path> settingsFiles(Path cluster) throws IOException {
    try (Stream<Path> entries = Files.isDirectory(cluster) ? Files.list(cluster) : Stream.empty()) {
      return entries
          .filter(entry -> !entry.getFileName().toString().startsWith("."))
          .map(entry -> entry.resolve(NodeDirectory.SETTINGS))
          .filter(Files::exists)
          .sorted()
          .toList();
    }
  }

  private static List<Member> namedNodes(Settings settings, String id) {
    return Stream.concat(
            settings.value("--address").stream().map(address -> id + "=" + address),
            settings.value("--members").stream().flatMap(list -> Stream.of(list.split(","))))
        .map(text -> Member.parse(text.strip()))
        .toList();
  }

  private static int number(Member node) {
    return node.id().matches("n\\d{1,9}") ? Integer.parseInt(node.id().substring(1)) : 0;
  }
}
