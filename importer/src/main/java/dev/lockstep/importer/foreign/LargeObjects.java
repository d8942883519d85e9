package dev.lockstep.importer.foreign;

import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.core.ImportReport;
import dev.lockstep.importer.dialect.DumpTokens;
import dev.lockstep.importer.shared.Counts;
import dev.lockstep.protocol.Limits;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Stores the large objects of a PostgreSQL dump. The first pass copies the objects to a temporary
 * file, because they come after the rows that reference them and may not all fit in memory. Not
 * thread-safe.
 */
public final class LargeObjects implements AutoCloseable {
  /**
   * The maximum size of a large object. Each object becomes one column value, which must fit in one
   * request.
   */
  private static final int OBJECT_BYTES_MAX = Limits.ROW_BYTES_MAX;

  private record Extent(long start, int length) {}

  private final Map<Long, Extent> extents = new HashMap<>();
  private final Set<Long> unused = new TreeSet<>();

  /** The temporary file that holds the objects; null until the first object is opened. */
  private FileChannel file;

  private long openId;

  /** Follows a call with which a dump restores a large object. Returns false for other calls. */
  public boolean follow(String function, DumpTokens arguments) throws IOException, ImportException {
    switch (function) {
      case "lo_create", "lo_open" -> open(arguments.integer());
      case "lowrite" -> {
        arguments.skipPast(",");
        append(ValueTranslator.bytea(arguments.take().text()));
      }
      case "lo_close", "lo_unlink" -> {}
      default -> {
        return false;
      }
    }
    return true;
  }

  /** Begins an object, to which {@link #append} then writes. */
  private void open(long id) throws IOException {
    if (file == null) {
      file =
          FileChannel.open(
              Files.createTempFile("lockstep-import", ".objects"),
              StandardOpenOption.READ,
              StandardOpenOption.WRITE,
              StandardOpenOption.DELETE_ON_CLOSE);
    }
    openId = id;
    extents.put(id, new Extent(file.position(), 0));
    unused.add(id);
  }

  private void append(byte[] bytes) throws IOException, ImportException {
    Extent extent = extents.get(openId);
    if (extent == null) {
      throw new ImportException("lowrite comes before any lo_open");
    }
    if (bytes.length > OBJECT_BYTES_MAX - extent.length) {
      throw new ImportException(
          "large object " + openId + " has more than " + (OBJECT_BYTES_MAX >> 20) + " MiB");
    }
    ByteBuffer buffer = ByteBuffer.wrap(bytes);
    while (buffer.hasRemaining()) {
      file.write(buffer);
    }
    extents.put(openId, new Extent(extent.start, extent.length + bytes.length));
  }

  /** Whether the value is the id (OID) of one of the dump's large objects. */
  boolean contains(String value) {
    return !extents.isEmpty()
        && value.matches("\\d{1,10}")
        && extents.containsKey(Long.valueOf(value));
  }

  /**
   * Returns a large object's content and marks the object as referenced. {@link #contains} must be
   * true for the number.
   */
  byte[] use(String number) throws ImportException {
    Extent extent = extents.get(Long.valueOf(number));
    unused.remove(Long.valueOf(number));
    ByteBuffer content = ByteBuffer.allocate(extent.length);
    try {
      while (content.hasRemaining()) {
        if (file.read(content, extent.start + content.position()) < 0) {
          throw new EOFException();
        }
      }
    } catch (IOException e) {
      throw new ImportException("cannot read the copy of large object " + number + ": " + e, e);
    }
    return content.array();
  }

  public void reportUnused(ImportReport report) {
    if (!unused.isEmpty()) {
      report.lost(
          Counts.of(unused.size(), "large object")
              + " to which no oid column refers; if another column has their numbers, name it"
              + " with --large-objects TABLE.COLUMN",
          unused.iterator().next().toString());
    }
  }

  @Override
  public void close() throws IOException {
    if (file != null) {
      file.close();
    }
  }
}
