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
 * Receives a snapshot of another member, on a thread of its own. In place of the engine's (1.4.1),
 * which begins anew whenever the leader was silent for a moment, and which may still be at its
 * files when the next one begins.
 *
 * <p>The engine cancels it for a new term, or a leader that it forgot for a moment. Neither makes a
 * snapshot wrong, because it has committed entries only: so it goes on as long as pieces come.
 */
final class SnapshotDownload extends SnapshotCopier {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotDownload.class);

  private static final int PIECE_BYTES = 128 << 10;
  private static final int PIECES_ASKED_MAX = 8;
  private static final int PAUSE_MILLIS = 250;

  /** Longer than a leader may stand still; then the next offer of a leader counts. */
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
          // What was asked for behind it does not fit.
          asked.clear();
          next = part.length();
        }
      }
    }
  }

  /**
   * @return null if it is to be asked for again
   * @throws RemoteSnapshot.Refused if the other member does not hold the snapshot any more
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
        // Looks again whether somebody still wants it.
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

  /** Does nothing while pieces come, unless this member is being closed. */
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

  /** After its end. */
  @Override
  public void close() {
    // Nothing is open.
  }
}
