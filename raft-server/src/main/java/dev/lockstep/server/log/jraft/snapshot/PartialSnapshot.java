package dev.lockstep.server.log.jraft.snapshot;

import com.alipay.sofa.jraft.entity.LocalFileMetaOutter.LocalFileMeta;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotMetaTable;
import com.google.protobuf.ByteString;
import dev.lockstep.server.disk.AtomicFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * A Raft snapshot that is being downloaded from another member. Its files are kept in a separate
 * directory, so that an interrupted download can resume, even after a restart. Not thread-safe,
 * except for the methods that report how many bytes were downloaded and are expected.
 */
public final class PartialSnapshot {
  /** The number of bytes between fsyncs. */
  private static final long FORCED_BYTES = 64 << 20;

  private static final String IDENTITY = "identity";

  /** The suffix of a companion file that records how many bytes have been synced. */
  private static final String FORCED = ".forced";

  private final Path directory;
  private final LocalSnapshotMetaTable manifest;
  private final long bytesExpected;
  private volatile long bytesComplete;
  private volatile long bytesOfPresent;

  private PartialSnapshot(Path directory, LocalSnapshotMetaTable manifest) {
    this.directory = directory;
    this.manifest = manifest;
    this.bytesExpected =
        manifest.listFiles().stream().mapToLong(name -> bytesIn(manifest.getFileMeta(name))).sum();
  }

  /**
   * Resumes the download if the directory holds the same snapshot, otherwise starts over.
   *
   * @param manifest the sender's list of files
   */
  static PartialSnapshot open(Path directory, ByteString manifest) throws IOException {
    LocalSnapshotMetaTable table = new LocalSnapshotMetaTable(new RaftOptions());
    if (!table.loadFromIoBufferAsRemote(ByteBuffer.wrap(manifest.toByteArray()))
        || !table.hasMeta()) {
      throw new IOException("the list of the snapshot's files cannot be read");
    }
    String identity = identityOf(table);
    Path known = directory.resolve(IDENTITY);
    if (identity.isEmpty() || !Files.exists(known) || !Files.readString(known).equals(identity)) {
      remove(directory);
      Files.createDirectories(directory);
      Files.writeString(known, identity);
      SnapshotFiles.force(directory);
    }
    return new PartialSnapshot(directory, table);
  }

  /** Returns the metadata for a new snapshot file: a unique id and the file's length. */
  public static LocalFileMeta markOf(Path file) throws IOException {
    return LocalFileMeta.newBuilder()
        .setChecksum(UUID.randomUUID() + " " + Files.size(file))
        .build();
  }

  private static long bytesIn(LocalFileMeta mark) {
    String text = mark.getChecksum();
    try {
      return Long.parseLong(text.substring(text.indexOf(' ') + 1));
    } catch (NumberFormatException e) {
      // Older versions do not record the length.
      return 0;
    }
  }

  /**
   * Returns a string that identifies a snapshot, so that a download is resumed only for the same
   * snapshot. The string consists of the last log index and term, and each file's name and id.
   * Returns an empty string if the snapshot is from an older Lockstep version, which gave files no
   * ids.
   */
  private static String identityOf(LocalSnapshotMetaTable table) {
    StringBuilder identity =
        new StringBuilder()
            .append(table.getMeta().getLastIncludedIndex())
            .append(' ')
            .append(table.getMeta().getLastIncludedTerm())
            .append('\n');
    for (String name : new TreeSet<>(table.listFiles())) {
      if (!table.getFileMeta(name).hasChecksum()) {
        return "";
      }
      identity.append(name).append(' ').append(table.getFileMeta(name).getChecksum()).append('\n');
    }
    return identity.toString();
  }

  List<String> names() {
    return List.copyOf(new TreeSet<>(manifest.listFiles()));
  }

  /** Returns the number of bytes downloaded. */
  long bytes() {
    return bytesComplete + bytesOfPresent;
  }

  /** Returns the total size of the snapshot, or 0 if the sender does not report it. */
  long bytesExpected() {
    return bytesExpected;
  }

  DownloadRoom room() {
    return new DownloadRoom(directory, bytesExpected);
  }

  /** Opens a file for appending. The previous file must have been closed. */
  Part open(String name) throws IOException {
    Path file = directory.resolve(name).normalize();
    if (!file.startsWith(directory.resolve(SnapshotFiles.STATE_DIRECTORY))) {
      throw new IOException("a snapshot has no file " + name);
    }
    Files.createDirectories(file.getParent());
    return new Part(file);
  }

  /**
   * Moves the downloaded files into the writer's directory, and registers them and the snapshot's
   * metadata with the writer.
   */
  void moveTo(SnapshotWriter writer) throws IOException {
    for (String name : names()) {
      Path target = Path.of(writer.getPath()).resolve(name);
      Files.createDirectories(target.getParent());
      Files.move(directory.resolve(name), target, StandardCopyOption.ATOMIC_MOVE);
      if (!writer.addFile(name, manifest.getFileMeta(name))) {
        throw new IOException("the engine refused the file " + name);
      }
    }
    if (!writer.saveMeta(manifest.getMeta())) {
      throw new IOException("the engine refused the snapshot's description");
    }
    remove(directory);
  }

  static void remove(Path directory) throws IOException {
    if (!Files.exists(directory)) {
      return;
    }
    List<Path> paths;
    try (Stream<Path> walk = Files.walk(directory)) {
      paths = walk.sorted(Comparator.reverseOrder()).toList();
    }
    for (Path path : paths) {
      Files.delete(path);
    }
  }

  /** Appends to one partly downloaded file. */
  final class Part implements AutoCloseable {
    private final Path mark;
    private final FileChannel channel;
    private long forced;
    private long length;

    /** Whether a sync has failed. A second one could succeed without storing anything. */
    private boolean failed;

    private Part(Path file) throws IOException {
      this.mark = file.resolveSibling(file.getFileName() + FORCED);
      this.forced = Files.exists(mark) ? Long.parseLong(Files.readString(mark)) : 0;
      this.channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      this.length = Math.min(forced, channel.size());
      // Discard the data after the last fsync, because a crash may have left holes in it.
      channel.truncate(length);
      channel.position(length);
      bytesOfPresent = length;
    }

    long length() {
      return length;
    }

    void append(ByteString piece) throws IOException {
      for (ByteBuffer bytes : piece.asReadOnlyByteBufferList()) {
        while (bytes.hasRemaining()) {
          channel.write(bytes);
        }
      }
      length += piece.size();
      bytesOfPresent = length;
      if (length - forced >= FORCED_BYTES) {
        force();
      }
    }

    private void force() throws IOException {
      failed = true;
      channel.force(true);
      failed = false;
      forced = length;
      Path written = mark.resolveSibling(mark.getFileName() + ".new");
      AtomicFile.write(mark, written, Long.toString(forced));
    }

    /** Syncs the file and counts it as complete. */
    void complete() throws IOException {
      force();
      // The update need not be atomic, because only this thread writes bytesComplete.
      long before = bytesComplete;
      bytesComplete = before + length;
      bytesOfPresent = 0;
    }

    /** Syncs the received bytes, so that the download can resume from them. */
    @Override
    public void close() throws IOException {
      try (channel) {
        if (length > forced && !failed) {
          force();
        }
      }
    }
  }
}
