package dev.lockstep.server.node.directory;

import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.server.disk.AtomicFile;
import dev.lockstep.server.state.MemberList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Stores the last known member list in a file outside the database, because a node must find its
 * peers before its database is open, or when it has none. The file has a header line and one line
 * per member.
 */
public final class MembersFile {
  private static final String NOTHING = "-";

  private final Path file;

  public MembersFile(Path file) {
    this.file = file;
  }

  /**
   * The content of the file.
   *
   * @param seen whether this node has ever appeared in a committed member list
   */
  public record Content(MemberList list, boolean seen) {}

  /** Reads the stored member list. Returns null if the file does not exist yet. */
  public Content read() throws IOException {
    try {
      List<String> lines = Files.readAllLines(file);
      String[] head = lines.get(0).split(" ");
      List<ClusterMember> members = new ArrayList<>();
      for (String line : lines.subList(1, lines.size())) {
        String[] parts = line.split(" ");
        members.add(
            new ClusterMember(
                parts[0],
                parts[1],
                Integer.parseInt(parts[2]),
                Integer.parseInt(parts[3]),
                ClusterMember.Role.valueOf(parts[4]),
                parts[5].equals(NOTHING) ? "" : parts[5]));
      }
      return new Content(
          new MemberList(head[0], Long.parseLong(head[1]), members), Boolean.parseBoolean(head[2]));
    } catch (NoSuchFileException e) {
      return null;
    } catch (IndexOutOfBoundsException | IllegalArgumentException e) {
      throw new IOException(file + " cannot be read: " + e.getMessage(), e);
    }
  }

  /** Replaces the file atomically and durably. */
  public void write(Content content) throws IOException {
    MemberList list = content.list();
    StringBuilder text = new StringBuilder();
    text.append(list.clusterId()).append(' ').append(list.version()).append(' ');
    text.append(content.seen()).append('\n');
    for (ClusterMember member : list.members()) {
      text.append(member.id()).append(' ').append(member.host()).append(' ');
      text.append(member.raftPort()).append(' ').append(member.clientPort()).append(' ');
      text.append(member.role()).append(' ');
      text.append(member.incarnation().isEmpty() ? NOTHING : member.incarnation()).append('\n');
    }
    Files.createDirectories(file.getParent());
    AtomicFile.write(file, file.resolveSibling("members.new"), text.toString());
  }
}
