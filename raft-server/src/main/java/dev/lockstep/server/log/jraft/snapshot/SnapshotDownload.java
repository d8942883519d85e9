package dev.lockstep.server.log.jraft.snapshot;

import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileResponse;
import com.alipay.sofa.jraft.storage.SnapshotThrottle;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotCopier;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import dev.lockstep.server.disk.DiskFullException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Downloads a snapshot on its own thread. This class replaces the downloader of SOFAJRaft 1.4.1,
 * which has two problems: it starts over whenever the leader briefly stops responding, and an old
 * download may still be using the files when the next one starts.
 *
 * <p>SOFAJRaft cancels a download when the term or leader changes. A snapshot holds only committed
 * entries and stays valid, so this class ignores cancellation while chunks keep arriving.
 */
final class SnapshotDownload extends SnapshotCopier {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotDownload.class);

  private static final int PIECE_BYTES = SnapshotPiece.BYTES_MAX;
  private static final int PIECES_IN_FLIGHT_MAX = 8;
  private static final int PAUSE_MILLIS = 250;

  /**
   * How long a download may receive nothing before it fails, so that a new download can start. The
   * timeout is longer than a temporary pause of the leader.
   */
  private static final long SILENCE_NANOS_MAX = TimeUnit.SECONDS.toNanos(15);

  private final RemoteSnapshot source;
  private final VerifiedSnapshots target;
  private final SnapshotThrottle throttle;
  private final FailedDownloads failures;
  private final BooleanSupplier isClosing;
  private final CountDownLatch ended = new CountDownLatch(1);
  private volatile long movedNanos = System.nanoTime();
  private volatile boolean cancelled;

  /**
   * Prepares a download without starting it.
   *
   * @param throttle limits the download rate; null for no limit
   */
  SnapshotDownload(
      RemoteSnapshot source,
      VerifiedSnapshots target,
      SnapshotThrottle throttle,
      FailedDownloads failures,
      BooleanSupplier isClosing) {
    this.source = source;
    this.target = target;
    this.throttle = throttle;
    this.failures = failures;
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
      receiveAll(partial);
      target.install(partial);
      failures.succeeded();
    } catch (Exception | Error e) {
      // Report the failure as EINTERNAL, because SOFAJRaft would stop this member if it got EIO.
      String reason = "the snapshot of " + source + " is not received: " + describe(e);
      LOG.warn("{}", reason);
      setError(RaftError.EINTERNAL, "%s", reason);
      backOff(failures.failed(reason));
    } finally {
      ended.countDown();
    }
  }

  private static String describe(Throwable failure) {
    if (failure instanceof RemoteSnapshot.Refused) {
      return "the sender refuses: " + failure.getMessage();
    }
    return failure.getClass() == IOException.class || failure instanceof DiskFullException
        ? failure.getMessage()
        : failure.toString();
  }

  /** Delays the answer to the leader, which offers its snapshot again as soon as it has one. */
  private void backOff(long millis) {
    for (long left = millis; left > 0 && isWanted(); left -= PAUSE_MILLIS) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(PAUSE_MILLIS));
    }
  }

  private boolean isWanted() {
    return !cancelled && !isClosing.getAsBoolean();
  }

  private GetFileResponse manifest() throws IOException, RemoteSnapshot.Refused {
    while (true) {
      GetFileResponse answer = await(source.ask(RemoteSnapshot.MANIFEST, 0, Integer.MAX_VALUE));
      if (answer != null) {
        return answer;
      }
    }
  }

  /** Gives its disk space back if the snapshot does not fit, since others may need it more. */
  private void receiveAll(PartialSnapshot partial) throws IOException, RemoteSnapshot.Refused {
    DownloadRoom room = partial.room();
    try {
      for (String name : partial.names()) {
        receive(name, partial, room);
      }
    } catch (IOException e) {
      // Java does not say why a write has failed, so ask the disk.
      try {
        room.require(partial.bytes());
      } catch (DiskFullException full) {
        target.discardPartial();
        throw full;
      }
      throw e;
    }
  }

  private void receive(String name, PartialSnapshot partial, DownloadRoom room)
      throws IOException, RemoteSnapshot.Refused {
    try (PartialSnapshot.Part part = partial.open(name)) {
      Deque<CompletableFuture<GetFileResponse>> asked = new ArrayDeque<>();
      long next = part.length();
      while (true) {
        while (asked.size() < PIECES_IN_FLIGHT_MAX) {
          if (throttle != null && throttle.throttledByThroughput(PIECE_BYTES) == 0) {
            throw new IOException("the node stops");
          }
          asked.add(source.ask(name, next, PIECE_BYTES));
          next += PIECE_BYTES;
        }
        GetFileResponse piece = await(asked.remove());
        if (piece != null) {
          room.require(partial.bytes());
          part.append(piece.getData());
          movedNanos = System.nanoTime();
          if (piece.getEof()) {
            part.complete();
            return;
          }
        }
        if (piece == null || piece.getData().size() != PIECE_BYTES) {
          // After a failed or short chunk, the requests already sent have the wrong offsets. Resume
          // from the end of the received data.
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
      if (!isWanted()) {
        throw new IOException("it is not wanted any more");
      }
      if (System.nanoTime() - movedNanos > SILENCE_NANOS_MAX) {
        throw new IOException("timed out waiting for snapshot data");
      }
      try {
        return answer.get(PAUSE_MILLIS, TimeUnit.MILLISECONDS);
      } catch (TimeoutException e) {
        // Loop to check for cancellation.
      } catch (InterruptedException e) {
        // This thread is interrupted only to stop it, so abort the download.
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

  /**
   * Cancels the download if it has stalled or this member is closing, and otherwise does nothing.
   * SOFAJRaft also calls this method when the leader changes, but the snapshot stays valid then.
   */
  @Override
  public void cancel() {
    boolean moves = System.nanoTime() - movedNanos < SILENCE_NANOS_MAX;
    if (!moves || isClosing.getAsBoolean()) {
      cancelled = true;
    }
  }

  /** Waits until the download has ended and no longer uses its files. */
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
    // There are no resources to release.
  }
}
