package dev.lockstep.examples.shop;

import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The open SQLite files of all nodes, all at the same applied log index. */
final class NodeFiles implements AutoCloseable {
  private static final int POLL_MILLIS = 50;

  private final List<NodeFile> files;

  private NodeFiles(List<NodeFile> files) {
    this.files = files;
  }

  /**
   * Waits until the files of all nodes have applied the same log index. Writes must have stopped.
   *
   * @param teller receives periodic progress messages
   * @throws DemoFailure if the nodes stop making progress
   */
  static NodeFiles awaitEqualIndex(List<ShopNode> nodes, Consumer<String> teller)
      throws SQLException, IOException, InterruptedException {
    Patience patience =
        new Patience("all nodes to catch up", Patience.LIMIT, System::nanoTime, teller);
    while (true) {
      NodeFiles files = open(nodes);
      List<Long> indexes = files.appliedIndexes();
      if (indexes.stream().distinct().count() == 1) {
        return files;
      }
      files.close();
      patience.look("their files are at log indexes " + indexes);
      Thread.sleep(POLL_MILLIS);
    }
  }

  private static NodeFiles open(List<ShopNode> nodes) throws SQLException, IOException {
    NodeFiles opened = new NodeFiles(new ArrayList<>());
    try {
      for (ShopNode node : nodes) {
        opened.files.add(NodeFile.open(node));
      }
      return opened;
    } catch (SQLException | IOException | RuntimeException e) {
      opened.close();
      throw e;
    }
  }

  List<NodeFile> all() {
    return List.copyOf(files);
  }

  NodeFile any() {
    return files.get(0);
  }

  List<Long> appliedIndexes() throws SQLException {
    List<Long> indexes = new ArrayList<>();
    for (NodeFile file : files) {
      indexes.add(file.appliedIndex());
    }
    return indexes;
  }

  @Override
  public void close() throws SQLException {
    for (NodeFile file : files) {
      file.close();
    }
  }
}
