package dev.lockstep.server.client;

import com.google.common.hash.Hashing;
import com.google.common.io.Files;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.StateRequest.ReadState;
import dev.lockstep.protocol.StateResponse.StatePart;
import dev.lockstep.server.disk.DiskFullException;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.state.AppliedState;
import dev.lockstep.server.state.snapshot.StateCopy;
import dev.lockstep.sql.runtime.error.SqlState;
import java.io.EOFException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets another node download a copy of this node's database over one connection. A request for
 * offset 0 creates the copy; the next such request or a disconnect deletes it. The download is
 * subject to the rate limit for snapshots. Thread-safe; methods may block.
 */
final class StateSource {
  private static final Logger LOG = LoggerFactory.getLogger(StateSource.class);

  private final ServedDatabase database;
  private final Semaphore stateCopies;
  private final Path directory;
  private boolean permitted;
  private StateCopy copy;
  private byte[] checksum;
  private volatile boolean used;
  private volatile boolean closed;

  /**
   * Creates the source of database copies for one connection, which has at most one copy at a time.
   *
   * @param connection the connection's number, used as the name of the copy's directory
   */
  StateSource(ServedDatabase database, Semaphore stateCopies, long connection) {
    this.database = database;
    this.stateCopies = stateCopies;
    this.directory = database.options().copies().resolve(Long.toString(connection));
  }

  /**
   * Returns the requested chunk of the database copy. The caller must first wait until the
   * request's minimum log index is applied.
   */
  synchronized ServerMessage read(ReadState request) {
    used = true;
    try {
      if (closed) {
        return Failures.unavailable("the client is gone");
      }
      if (request.offset() == 0) {
        remove();
        if (!stateCopies.tryAcquire()) {
          return Failures.busy("other nodes are copying the state already");
        }
        permitted = true;
        make();
      }
      if (copy == null) {
        return Failures.statement(
            SqlState.NOT_IN_PREREQUISITE_STATE, "a state is read from its beginning on");
      }
      return part(request.offset(), request.bytesMax());
    } catch (DiskFullException e) {
      LOG.warn("the state is not copied for another node: {}", e.getMessage());
      remove();
      return Failures.diskFull(e.getMessage());
    } catch (IOException | SQLException | RuntimeException e) {
      LOG.error("the state cannot be copied for another node", e);
      remove();
      return Failures.unavailable("the state cannot be copied: " + e.getMessage());
    }
  }

  private void make() throws IOException, SQLException {
    copy = database.replica().snapshots().copyState(directory, () -> !closed);
    String fault = database.replica().fault().orElse(null);
    if (fault != null) {
      // Do not serve a copy of a faulty replica. Such a replica skips log entries, so the copy may
      // lack writes up to the requested log index.
      throw new IOException("the state is not served any more: " + fault);
    }
    checksum = Files.asByteSource(copy.file().toFile()).hash(Hashing.murmur3_128()).asBytes();
  }

  private StatePart part(long offset, int bytesMax) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(copy.file().toFile(), "r")) {
      long total = file.length();
      byte[] bytes = new byte[(int) Math.max(0, Math.min(bytesMax, total - offset))];
      if (bytes.length > 0) {
        file.seek(offset);
        file.readFully(bytes);
        database.replica().snapshots().paceCopy(bytes.length);
      }
      AppliedState state = copy.state();
      byte[] digest =
          ByteBuffer.allocate(StatePart.DIGEST_BYTES)
              .putLong(state.digest().high())
              .putLong(state.digest().low())
              .array();
      return new StatePart(
          state.index(), state.term(), state.clockMillis(), digest, total, checksum, offset, bytes);
    } catch (EOFException e) {
      throw new IOException("the copy has become shorter", e);
    }
  }

  /**
   * Returns whether a copy was ever requested, so that {@link #close} is needed. Does not block.
   */
  boolean isUsed() {
    return used;
  }

  /** Deletes this connection's copy of the database, and stops any copying in progress. */
  void close() {
    // Set the flag before locking. A thread that is copying the database holds the lock, and would
    // finish the whole copy unless it sees the flag.
    closed = true;
    synchronized (this) {
      remove();
    }
  }

  private void remove() {
    copy = null;
    try {
      StateCopy.remove(directory);
    } catch (IOException e) {
      LOG.warn("the copy of the state in {} was not removed", directory, e);
    }
    if (permitted) {
      permitted = false;
      stateCopies.release();
    }
  }
}
