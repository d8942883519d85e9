package dev.lockstep.server.log.entries;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * The directory of a log. All file access goes through it, so that tests can simulate crashes and
 * failures. Safe for use by several threads.
 */
public interface Disk {
  List<String> list() throws IOException;

  /** Opens a file, and creates it if it is missing. */
  Handle open(String name) throws IOException;

  void rename(String from, String to) throws IOException;

  void delete(String name) throws IOException;

  /** Fsyncs the directory, which makes the creation, renaming and deletion of files durable. */
  void syncDirectory() throws IOException;

  /** Whether there is enough free space to preallocate segments. */
  boolean hasSpaceToSpare();

  /** An open file. */
  interface Handle extends Closeable {
    long length() throws IOException;

    void setLength(long length) throws IOException;

    /** Reads exactly {@code length} bytes. */
    void read(long position, byte[] bytes, int offset, int length) throws IOException;

    /** Writes the first {@code length} bytes. Until the next sync, any sector may be lost. */
    void write(long position, byte[] bytes, int length) throws IOException;

    /** Fsyncs the file, making its content and length durable. */
    void sync() throws IOException;

    /** Closes the file. Never throws, because all needed data has already been fsynced. */
    @Override
    void close();

    default ByteBuffer read(long position, int length) throws IOException {
      ByteBuffer bytes = Blocks.allocate(length);
      read(position, bytes.array(), 0, length);
      return bytes;
    }

    default void write(long position, ByteBuffer whole) throws IOException {
      write(position, whole.array(), whole.capacity());
    }
  }
}
