package dev.lockstep.server.client;

import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.StateRequest.Upload;
import dev.lockstep.server.disk.AtomicFile;
import dev.lockstep.server.disk.DiskFullException;
import dev.lockstep.server.disk.DiskSpace;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.sql.runtime.error.SqlState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives the file of {@code lockstep restore --into} over one connection. The file gets its name,
 * {@code TOKEN.db}, only when it is whole. A failure or a disconnect deletes it, unless a new
 * database has taken it. Thread-safe; methods may block.
 */
final class UploadedFile {
  private static final Logger LOG = LoggerFactory.getLogger(UploadedFile.class);

  /** A new database stores the file twice: as its first snapshot, and as its state. */
  private static final int COPIES = 2;

  private final Path directory;
  private final CRC32C checksum = new CRC32C();
  private UUID token;
  private long totalBytes;
  private long receivedBytes;
  private volatile boolean used;
  private volatile boolean closed;

  /** Takes a directory that the node empties when it starts. */
  UploadedFile(Path directory) {
    this.directory = directory;
  }

  synchronized void append(Upload part) throws RefusedException {
    used = true;
    if (closed) {
      throw abort(Failures.unavailable("the client is gone"));
    }
    try {
      if (part.offset() == 0) {
        begin(part);
      }
      check(part);
      Files.write(file(".part"), part.bytes(), StandardOpenOption.APPEND);
      receivedBytes += part.bytes().length;
      if (receivedBytes == totalBytes) {
        AtomicFile.move(file(".part"), file(".db"));
      }
    } catch (DiskFullException e) {
      throw abort(Failures.diskFull(e.getMessage()));
    } catch (IOException e) {
      throw abort(Failures.unavailable("the upload cannot be stored: " + e));
    }
  }

  /** Returns the file of a finished upload, which the caller may move away. */
  synchronized Path whole(UUID wanted) throws RefusedException {
    if (!wanted.equals(token) || receivedBytes != totalBytes) {
      throw new RefusedException(
          Failures.statement(
              SqlState.NOT_IN_PREREQUISITE_STATE, "this connection has not uploaded that file"));
    }
    return file(".db");
  }

  private void begin(Upload part) throws IOException {
    delete();
    Files.createDirectories(directory);
    long neededBytes = COPIES * Math.min(part.totalBytes(), Long.MAX_VALUE / (2 * COPIES));
    DiskSpace.require(directory, neededBytes, "the restored database");
    Files.createFile(directory.resolve(part.token() + ".part"));
    token = part.token();
    totalBytes = part.totalBytes();
    receivedBytes = 0;
    checksum.reset();
  }

  private void check(Upload part) throws RefusedException {
    if (!part.token().equals(token)
        || part.offset() != receivedBytes
        || part.bytes().length > totalBytes - receivedBytes) {
      throw abort(
          Failures.statement(
              SqlState.NOT_IN_PREREQUISITE_STATE, "this part does not continue the upload"));
    }
    checksum.update(part.bytes());
    if ((int) checksum.getValue() != part.checksum()) {
      throw abort(
          Failures.statement(
              SqlState.NOT_IN_PREREQUISITE_STATE, "the upload was damaged on its way"));
    }
  }

  private RefusedException abort(Failure why) {
    delete();
    return new RefusedException(why);
  }

  /** Refuses further parts, and has the executor delete the file. Does not block. */
  void close(Executor executor) {
    closed = true;
    if (used) {
      executor.execute(this::delete);
    }
  }

  private synchronized void delete() {
    if (token == null) {
      return;
    }
    try {
      Files.deleteIfExists(file(".part"));
      Files.deleteIfExists(file(".db"));
    } catch (IOException e) {
      LOG.warn("an upload in {} was not deleted", directory, e);
    }
    token = null;
  }

  private Path file(String suffix) {
    return directory.resolve(token + suffix);
  }
}
