package dev.lockstep.server.execute;

import dev.lockstep.protocol.Column;
import dev.lockstep.server.disk.DiskFullException;
import dev.lockstep.server.disk.DiskSpace;
import dev.lockstep.server.disk.FileOperations;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Length-prefixed rows in a temporary file, written completely and then read once. The file is
 * unlinked on opening, so that not even a crash leaves it behind. Not thread-safe.
 */
public final class RowSpool implements RowSink, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RowSpool.class);

  private static final int BUFFER_BYTES = 64 << 10;

  /** Free disk space is checked each time the temporary file has grown by this many bytes. */
  private static final int CHECK_INTERVAL_BYTES = 4 << 20;

  private final Path directory;
  private final FileOperations disk;
  private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
  private FileChannel file;
  private List<Column> columns;
  private boolean refused;
  private long bytes;
  private long allowedBytes;
  private long rowsLeft;

  /** Creates a spool. Its file is created by {@link #begin}. */
  public RowSpool(Path directory, FileOperations disk) {
    this.directory = directory;
    this.disk = disk;
  }

  @Override
  public void begin(List<Column> newColumns) throws StatementRefused {
    close();
    columns = newColumns;
    buffer.clear();
    bytes = 0;
    allowedBytes = 0;
    rowsLeft = 0;
    try {
      file =
          FileChannel.open(
              directory.resolve("rows-" + UUID.randomUUID()),
              StandardOpenOption.CREATE_NEW,
              StandardOpenOption.READ,
              StandardOpenOption.WRITE,
              StandardOpenOption.DELETE_ON_CLOSE);
    } catch (IOException e) {
      throw refusal(e);
    }
  }

  @Override
  public void add(byte[] row, int length) throws StatementRefused {
    try {
      reserveMemory(Integer.BYTES + length);
      if (buffer.remaining() < Integer.BYTES) {
        flush();
      }
      buffer.putInt(length);
      for (int done = 0; done < length; ) {
        if (!buffer.hasRemaining()) {
          flush();
        }
        int part = Math.min(length - done, buffer.remaining());
        buffer.put(row, done, part);
        done += part;
      }
      rowsLeft++;
    } catch (IOException e) {
      throw refusal(e);
    }
  }

  /**
   * Records that the temporary file grows by {@code more} bytes. Throws if the free disk space is
   * less than about the file's size, so that a query cannot fill the disk.
   */
  private void reserveMemory(int more) throws IOException {
    bytes += more;
    if (bytes > allowedBytes) {
      allowedBytes = bytes + CHECK_INTERVAL_BYTES;
      DiskSpace.require(disk, directory, allowedBytes + CHECK_INTERVAL_BYTES + more, "a result");
    }
  }

  private void flush() throws IOException {
    buffer.flip();
    while (buffer.hasRemaining()) {
      file.write(buffer);
    }
    buffer.clear();
  }

  @Override
  public void end() throws StatementRefused {
    try {
      flush();
      file.position(0);
      buffer.limit(0);
    } catch (IOException e) {
      throw refusal(e);
    }
  }

  private StatementRefused refusal(IOException cause) {
    refused = true;
    close();
    if (cause instanceof DiskFullException) {
      return StatementRefused.noRoomForRows(bytes);
    }
    LOG.warn("a result was not written to a temporary file in {}", directory, cause);
    return StatementRefused.rowsNotKept(cause);
  }

  @Override
  public boolean hasRefused() {
    return refused;
  }

  public List<Column> columns() {
    return columns;
  }

  /** Returns whether all rows have been read back from the temporary file. */
  public boolean exhausted() {
    return rowsLeft == 0;
  }

  /** The size of the row that is read next. */
  public int nextRowBytes() throws IOException {
    fill(Integer.BYTES);
    return buffer.getInt(buffer.position());
  }

  /**
   * Reads the next row.
   *
   * @param target a buffer with space for {@link #nextRowBytes} bytes at the offset, or null to
   *     skip the row
   */
  public void read(byte[] target, int offset) throws IOException {
    fill(Integer.BYTES);
    int length = buffer.getInt();
    for (int done = 0; done < length; ) {
      fill(1);
      int part = Math.min(length - done, buffer.remaining());
      if (target == null) {
        buffer.position(buffer.position() + part);
      } else {
        buffer.get(target, offset + done, part);
      }
      done += part;
    }
    rowsLeft--;
  }

  private void fill(int bytesMin) throws IOException {
    while (buffer.remaining() < bytesMin) {
      buffer.compact();
      int read = file.read(buffer);
      buffer.flip();
      if (read < 0) {
        throw new EOFException("the file ends " + rowsLeft + " rows too early");
      }
    }
  }

  /** Closes and deletes the file. Idempotent. */
  @Override
  public void close() {
    try {
      if (file != null) {
        file.close();
      }
    } catch (IOException e) {
      LOG.warn("the temporary file of a result did not close", e);
    }
  }
}
