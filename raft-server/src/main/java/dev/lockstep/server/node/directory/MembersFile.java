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
import java.util.Optional;

/**
 * Stores the last known member list in a file outside the database, because a node must find its
 * peers before its database is open, or when it has none. The file has a header line and one line
 * per member.
 *
 * <p>A committed list is also stored beside the database's folder, as {@code <database>.members}.
 * So a node whose folder is deleted still knows that it was a member, and whom to ask.
 */
public final class MembersFile {
  private static final String NOTHING = "-";

  private static final String SPARE = ".members";

  private final Path file;
  private final Path spare;

  public MembersFile(Path file) {
    this.file = file;
    this.spare = file.getParent().resolveSibling(file.getParent().getFileName() + SPARE);
  }

  /** Returns the name of the database if this entry of a data directory has its member list. */
  static Optional<String> databaseOf(Path entry) {
    String name = entry.getFileName().toString();
    if (Files.exists(entry.resolve("members"))) {
      return Optional.of(name);
    }
    return name.endsWith(SPARE)
        ? Optional.of(name.substring(0, name.length() - SPARE.length()))
        : Optional.empty();
  }

  /**
   * The content of the file.
   *
   * @param seen whether this node has ever appeared in a committed member list
   */
  public record Content(MemberList list, boolean seen) {
    public String text() {
      StringBuilder text = new StringBuilder();
      text.append(list.clusterId()).append(' ').append(list.version()).append(' ');
      text.append(seen).append('\n');
      for (ClusterMember member : list.members()) {
        text.append(member.id()).append(' ').append(member.host()).append(' ');
        text.append(member.raftPort()).append(' ').append(member.clientPort()).append(' ');
        text.append(member.role()).append(' ');
        text.append(member.incarnation().isEmpty() ? NOTHING : member.incarnation()).append('\n');
      }
      return text.toString();
    }

    /** Reads a {@link #text}, or throws if it is malformed. */
    public static Content parse(String text) throws IOException {
      try {
        List<String> lines = text.lines().toList();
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
            new MemberList(head[0], Long.parseLong(head[1]), members),
            Boolean.parseBoolean(head[2]));
      } catch (IndexOutOfBoundsException | IllegalArgumentException e) {
        throw new IOException(e.getMessage(), e);
      }
    }
  }

  /** Reads the stored member list. Returns null if the file does not exist yet. */
  public Content read() throws IOException {
    try {
      Content content = read(file);
      return content != null ? content : read(spare);
    } catch (IOException e) {
      Content content = read(spare);
      if (content == null) {
        throw e;
      }
      return content;
    }
  }

  private static Content read(Path file) throws IOException {
    String text;
    try {
      text = Files.readString(file);
    } catch (NoSuchFileException e) {
      return null;
    }
    try {
      return Content.parse(text);
    } catch (IOException e) {
      throw new IOException(file + " cannot be read: " + e.getMessage(), e);
    }
  }

  /** Whether one of the two files of a committed list is missing, though the folder exists. */
  public boolean isIncomplete() {
    return Files.exists(file.getParent()) && !(Files.exists(file) && Files.exists(spare));
  }

  /** Replaces the file atomically and durably. */
  public void write(Content content) throws IOException {
    Files.createDirectories(file.getParent());
    write(file, content);
    if (content.list().version() > 0) {
      write(spare, content);
    } else {
      Files.deleteIfExists(spare);
    }
  }

  /** Stores a committed list beside the folder, unless one is there. */
  void restoreSpare(Content content) throws IOException {
    if (content.list().version() > 0 && Files.notExists(spare)) {
      write(spare, content);
    }
  }

  private static void write(Path file, Content content) throws IOException {
    AtomicFile.write(file, file.resolveSibling(file.getFileName() + ".new"), content.text());
  }
}
