package dev.lockstep.server.log.jraft.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.rpc.Connection;
import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.rpc.RpcRequestClosure;
import com.alipay.sofa.jraft.rpc.RpcRequests.ErrorResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileResponse;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotStorage;
import com.alipay.sofa.jraft.util.Endpoint;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.sun.management.ThreadMXBean;
import dev.lockstep.server.disk.TransferThrottle;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How a member answers requests for the pieces of its snapshot. */
final class SnapshotRequestsTest {
  private static final String FILE = "data.db";
  private static final int PIECE = SnapshotPiece.BYTES_MAX;

  /** The answer is the request's result, so nothing is sent to the caller. */
  private static final RpcContext CALLER =
      new RpcContext() {
        @Override
        public void sendResponse(Object response) {}

        @Override
        public Connection getConnection() {
          return null;
        }

        @Override
        public String getRemoteAddress() {
          return "caller";
        }
      };

  @TempDir Path directory;
  private final TransferThrottle throttle = new TransferThrottle(Long.MAX_VALUE);
  private final SnapshotRequests requests = new SnapshotRequests(Runnable::run);
  private LocalSnapshotStorage storage;
  private ServedSnapshot served;
  private long readerId;

  @AfterEach
  void endServing() {
    ServedSnapshot.endAll(storage);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, PIECE - 1, PIECE, PIECE + 1, 2 * PIECE - 1_024, 2 * PIECE})
  void piecesMakeUpTheFile(int length) throws IOException {
    byte[] content = serve(length);

    ByteString received = ByteString.EMPTY;
    GetFileResponse piece;
    do {
      piece = (GetFileResponse) ask(FILE, received.size(), PIECE);
      received = received.concat(piece.getData());
    } while (!piece.getEof());

    assertThat(received.toByteArray()).isEqualTo(content);
  }

  @Test
  void pieceTakesLittleMoreMemoryThanItsSize() throws IOException {
    serve(3 * PIECE);
    // The first request loads classes.
    ask(FILE, 0, PIECE);
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    long before = threads.getCurrentThreadAllocatedBytes();
    ask(FILE, PIECE, PIECE);

    assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(2 * PIECE);
  }

  @Test
  void largeRequestGetsOnePiece() throws IOException {
    serve(3 * PIECE);

    GetFileResponse piece = (GetFileResponse) ask(FILE, 0, Long.MAX_VALUE);

    assertThat(piece.getData().size()).isEqualTo(PIECE);
    assertThat(piece.getReadSize()).isEqualTo(PIECE);
    assertThat(piece.getEof()).isFalse();
  }

  @Test
  void requestPastTheEndGetsNoBytes() throws IOException {
    serve(10);

    GetFileResponse piece = (GetFileResponse) ask(FILE, PIECE, PIECE);

    assertThat(piece.getData().size()).isZero();
    assertThat(piece.getEof()).isTrue();
  }

  @Test
  void unlistedFileAndWrongRangeAreRefused() throws IOException {
    serve(10);
    Files.writeString(directory.resolve("other"), "not of the snapshot");

    assertError(ask("../other", 0, PIECE), RaftError.EREQUEST);
    assertError(ask(FILE, -1, PIECE), RaftError.EREQUEST);
    assertError(ask(FILE, 0, 0), RaftError.EREQUEST);
  }

  @Test
  void missingFileMakesACheckDue() throws IOException {
    serve(10);
    Files.delete(Path.of(served.getPath(), FILE));

    assertError(ask(FILE, 0, PIECE), RaftError.EIO);
    assertThat(served.stored().takeCheckRequest()).isTrue();
  }

  @Test
  void pieceNeedsToPassTheRateLimit() throws IOException {
    serve(10);
    throttle.end();

    assertError(ask(FILE, 0, PIECE), RaftError.EAGAIN);
  }

  /** Serves a snapshot of one file, and returns the file's content. */
  private byte[] serve(int length) throws IOException {
    byte[] content = new byte[length];
    new Random(length).nextBytes(content);
    RaftOptions options = new RaftOptions();
    storage = new LocalSnapshotStorage(directory.toString(), "", options);
    storage.init(null);
    try (SnapshotWriter writer = storage.create()) {
      Files.write(Path.of(writer.getPath(), FILE), content);
      writer.addFile(FILE);
      writer.saveMeta(
          SnapshotMeta.newBuilder().setLastIncludedIndex(1).setLastIncludedTerm(1).build());
    }
    served =
        new ServedSnapshot(
            storage,
            new SnapshotRateLimiter(throttle),
            new Endpoint("127.0.0.1", 1),
            options,
            storage.open().getPath(),
            () -> true,
            new StoredSnapshot(directory, 1));
    served.init(null);
    String uri = served.generateURIForCopy();
    readerId = Long.parseLong(uri.substring(uri.lastIndexOf('/') + 1));
    return content;
  }

  private Message ask(String file, long offset, long count) {
    return requests.processRequest(
        GetFileRequest.newBuilder()
            .setReaderId(readerId)
            .setFilename(file)
            .setOffset(offset)
            .setCount(count)
            .build(),
        new RpcRequestClosure(CALLER));
  }

  private static void assertError(Message answer, RaftError expected) {
    assertThat(((ErrorResponse) answer).getErrorCode()).isEqualTo(expected.getNumber());
  }
}
