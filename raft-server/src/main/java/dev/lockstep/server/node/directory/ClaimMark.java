package dev.lockstep.server.node.directory;

import dev.lockstep.server.disk.AtomicFile;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The file which says that a data directory was founded by mistake, because a living cluster has
 * this node as a member. It keeps the data from being served after a restart, and the node from
 * founding again, until the directory belongs to that cluster. Its first line is the reason, and
 * each further line the address of one of that cluster's nodes.
 */
public final class ClaimMark {
  static final String NAME = "node.claimed";

  private final Path file;

  public ClaimMark(Path dataDirectory) {
    this.file = dataDirectory.resolve(NAME);
  }

  /**
   * A cluster's claim on this node.
   *
   * @param nodes the client addresses of the cluster's other members
   */
  public record Claim(String reason, List<InetSocketAddress> nodes) {}

  public boolean exists() {
    return Files.exists(file);
  }

  public Optional<Claim> read() throws IOException {
    try {
      List<String> lines = Files.readAllLines(file);
      List<InetSocketAddress> nodes = new ArrayList<>();
      for (String line : lines.subList(1, lines.size())) {
        String[] parts = line.split(" ");
        nodes.add(InetSocketAddress.createUnresolved(parts[0], Integer.parseInt(parts[1])));
      }
      return Optional.of(new Claim(lines.get(0), nodes));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    } catch (IndexOutOfBoundsException | IllegalArgumentException e) {
      throw new IOException(file + " cannot be read: " + e.getMessage(), e);
    }
  }

  public void remove() throws IOException {
    Files.deleteIfExists(file);
  }

  /** Replaces the file atomically and durably. */
  public void write(Claim claim) throws IOException {
    StringBuilder text = new StringBuilder(claim.reason().replace('\n', ' ')).append('\n');
    for (InetSocketAddress node : claim.nodes()) {
      text.append(node.getHostString()).append(' ').append(node.getPort()).append('\n');
    }
    AtomicFile.write(file, file.resolveSibling(NAME + ".new"), text.toString());
  }
}
