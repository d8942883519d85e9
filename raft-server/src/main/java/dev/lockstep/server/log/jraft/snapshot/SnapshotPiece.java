package dev.lockstep.server.log.jraft.snapshot;

import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileResponse;
import com.alipay.sofa.jraft.storage.io.FileReader;
import com.google.protobuf.UnsafeByteOperations;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;

/**
 * Reads a piece of a snapshot's file for another member. This replaces the reader of SOFAJRaft
 * 1.4.1, which reads 1 KiB at a time and copies its whole buffer after each read: 8 MiB of copying
 * for one piece.
 */
final class SnapshotPiece {
  /** The size of the pieces in which a snapshot is sent. */
  static final int BYTES_MAX = 128 << 10;

  private SnapshotPiece() {}

  /** Returns up to {@code count} bytes, but at most {@link #BYTES_MAX}, and none past the end. */
  static GetFileResponse read(Path file, long offset, long count) throws IOException {
    try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
      long left = Math.max(0, in.length() - offset);
      byte[] bytes = new byte[(int) Math.min(left, Math.min(count, BYTES_MAX))];
      if (bytes.length > 0) {
        in.seek(offset);
        in.readFully(bytes);
      }
      boolean isLast = bytes.length == left;
      return GetFileResponse.newBuilder()
          .setData(UnsafeByteOperations.unsafeWrap(bytes))
          .setEof(isLast)
          .setReadSize(isLast ? FileReader.EOF : bytes.length)
          .build();
    }
  }
}
