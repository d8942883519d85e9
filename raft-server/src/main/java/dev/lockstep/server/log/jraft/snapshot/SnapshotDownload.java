package dev.lockstep.server.log.jraft.snapshot;

import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileResponse;
import com.alipay.sofa.jraft.storage.SnapshotThrottle;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotCopier;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Downloads a snapshot on its own thread. Replaces the engine's copier (1.4.1), which starts over
 * whenever the leader is briefly silent, and may still use its files when the next download starts.
 *
 * <p>The engine cancels a download when the term or leader changes. A snapshot holds only committed
 * entries and stays valid, so this class ignores cancellation while chunks keep arriving.
 */
final class SnapshotDownload extends SnapshotCopier {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotDownload.class);

  private static final int PIECE_BYTES = 128 << 10;
  private static final int PIECES_ASKED_MAX = 8;
  private static final int PAUSE_MILLIS = 250;

  /** The idle timeout. It outlasts a pause of the leader; afterwards a new download can start. */
  private static final long SILENCE_NANOS_MAX = TimeUnit.SECONDS.toNanos(15);

  private final RemoteSnapshot source;
  private final VerifiedSnapshots target;
  private final SnapshotThrottle throttle;
  private final BooleanSupplier isClosing;
  private final CountDownLatch ended = new CountDownLatch(1);
  private volatile long movedNanos = System.nanoTime();
  private volatile boolean cancelled;

  /**
   * @param throttle null for none
   */
  SnapshotDownload(
      RemoteSnapshot source,
      VerifiedSnapshots target,
      SnapshotThrottle throttle,
      BooleanSupplier isClosing) {
    this.source = source;
    this.target = target;
    this.throttle = throttle;
    this.isClosing = isClosing;
  }

  @Override
  public void start() {
    start(CompletableFuture::runAsync);
  }

  void start(Executor executor) {
    executor.execute(this::run);
  }

  private void run() {
    try {
      PartialSnapshot partial = target.partial(manifest().getData());
      for (String name : partial.names()) {
        receive(name, partial);
      }
      target.install(partial);
    } catch (Exception | Error e) {
      // Never EIO, for which the engine stops the member: the leader makes another offer.
      LOG.warn("the snapshot of {} is not received: {}", source, e.toString());
      setError(RaftError.EINTERNAL, "the snapshot is not received: %s", e);
    } finally {
      ended.countDown();
    }
  }

  private GetFileResponse manifest() throws IOException, RemoteSnapshot.Refused {
    while (true) {
      GetFileResponse answer = await(source.ask(RemoteSnapshot.MANIFEST, 0, Integer.MAX_VALUE));
      if (answer != null) {
        return answer;
      }
    }
  }

  private void receive(String name, PartialSnapshot partial)
      throws IOException, RemoteSnapshot.Refused {
    try (PartialSnapshot.Part part = partial.open(name)) {
      Deque<CompletableFuture<GetFileResponse>> asked = new ArrayDeque<>();
      long next = part.length();
      while (true) {
        while (asked.size() < PIECES_ASKED_MAX) {
          if (throttle != null && throttle.throttledByThroughput(PIECE_BYTES) == 0) {
            throw new IOException("the node stops");
          }
          asked.add(source.ask(name, next, PIECE_BYTES));
          next += PIECE_BYTES;
        }
        GetFileResponse piece = await(asked.remove());
        if (piece != null) {
          part.append(piece.getData());
          movedNanos = System.nanoTime();
          if (piece.getEof()) {
            part.complete();
            return;
          }
        }
        if (piece == null || piece.getData().size() != PIECE_BYTES) {
          // The pipelined requests now have the wrong offsets.
          asked.clear();
          next = part.length();
        }
      }
    }
  }

  /**
   * Waits for a chunk.
   *
   * @return null if the request should be retried
   * @throws RemoteSnapshot.Refused if the sender no longer serves the snapshot
   */
  private GetFileResponse await(CompletableFuture<GetFileResponse> answer)
      throws IOException, RemoteSnapshot.Refused {
    while (true) {
      if (cancelled || isClosing.getAsBoolean()) {
        throw new IOException("it is not wanted any more");
      }
      if (System.nanoTime() - movedNanos > SILENCE_NANOS_MAX) {
        throw new IOException("nothing has come for a while");
      }
      try {
        return answer.get(PAUSE_MILLIS, TimeUnit.MILLISECONDS);
      } catch (TimeoutException e) {
        // Loop to check for cancellation.
      } catch (InterruptedException e) {
        // Nobody interrupts this thread but to end it.
        throw new IOException("it was interrupted", e);
      } catch (ExecutionException e) {
        if (e.getCause() instanceof RemoteSnapshot.Refused refused
            && (refused.code == RaftError.ENOENT.getNumber()
                || refused.code == RaftError.EPERM.getNumber())) {
          throw refused;
        }
        pause();
        return null;
      }
    }
  }

  private static void pause() throws IOException {
    try {
      TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
    } catch (InterruptedException e) {
      throw new IOException("it was interrupted", e);
    }
  }

  /** Ignores the cancellation while chunks keep arriving, unless this member is closing. */
  @Override
  public void cancel() {
    boolean moves = System.nanoTime() - movedNanos < SILENCE_NANOS_MAX;
    if (!moves || isClosing.getAsBoolean()) {
      cancelled = true;
    }
  }

  /** Waits until nothing touches the files any more. */
  @Override
  public void join() throws InterruptedException {
    ended.await();
  }

  @Override
  public SnapshotReader getReader() {
    return isOk() ? target.openReceived() : null;
  }

  @Override
  public void close() {
    // Nothing is open.
  }
}
