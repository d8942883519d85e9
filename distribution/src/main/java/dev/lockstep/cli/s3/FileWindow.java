package dev.lockstep.cli.s3;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.function.BooleanSupplier;

/**
 * An input stream over a byte range of a file, which fails once the upload is cancelled. It does
 * not own the channel and need not be closed. Not thread-safe.
 */
final class FileWindow extends InputStream {
  private final FileChannel file;
  private final long end;
  private final BooleanSupplier givenUp;
  private long position;

  FileWindow(FileChannel file, long start, long length, BooleanSupplier givenUp) {
    this.file = file;
    this.position = start;
    this.end = start + length;
    this.givenUp = givenUp;
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public int read(byte[] bytes, int offset, int length) throws IOException {
    if (givenUp.getAsBoolean()) {
      throw new InterruptedIOException("not sent to its end: the store is not used any more");
    }
    if (length == 0) {
      return 0;
    }
    if (position == end) {
      return -1;
    }
    int wanted = (int) Math.min(length, end - position);
    int count = file.read(ByteBuffer.wrap(bytes, offset, wanted), position);
    if (count < 0) {
      throw new EOFException("the file became shorter while it was read");
    }
    position += count;
    return count;
  }
}
