package dev.lockstep.server.log.jraft.snapshot;

import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.SnapshotThrottle;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotStorage;
import com.alipay.sofa.jraft.util.Endpoint;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An open snapshot that other members can download. Downloads stop if this member's database turns
 * out to be incorrect, because the snapshot may be incorrect too, or if its files are damaged.
 *
 * <p>SOFAJRaft serves the snapshots of all groups in the process through one service, by reader id.
 */
public final class ServedSnapshot extends LocalSnapshotReader {
  private static final Logger LOG = LoggerFactory.getLogger(ServedSnapshot.class);

  private static final Map<Long, ServedSnapshot> OPEN = new ConcurrentHashMap<>();

  /**
   * How long a closed snapshot stays available after the last request. SOFAJRaft closes it on
   * losing leadership, although a follower may still be downloading.
   */
  private static final long IDLE_SECONDS = 5;

  private final LocalSnapshotStorage storage;
  private final SnapshotThrottle throttle;
  private final BooleanSupplier trusted;
  private final StoredSnapshot stored;
  private final AtomicBoolean ended = new AtomicBoolean();
  private volatile long number;
  private volatile long lastRequestNanos = System.nanoTime();

  /**
   * Creates a reader for the snapshot at the path.
   *
   * @param trusted returns false once this member's database is known to be wrong
   */
  ServedSnapshot(
      LocalSnapshotStorage storage,
      SnapshotThrottle throttle,
      Endpoint address,
      RaftOptions options,
      String path,
      BooleanSupplier trusted,
      StoredSnapshot stored) {
    super(storage, throttle, address, options, path);
    this.storage = storage;
    this.throttle = throttle;
    this.trusted = trusted;
    this.stored = stored;
  }

  /**
   * Returns the snapshot that another member asks for, or null if it is not open. Records the time
   * of the request.
   *
   * @param number the id that SOFAJRaft gave to the snapshot's reader
   */
  static ServedSnapshot requested(long number) {
    ServedSnapshot given = OPEN.get(number);
    if (given != null) {
      given.lastRequestNanos = System.nanoTime();
    }
    return given;
  }

  /** Returns why the snapshot must not be sent, or an empty string. */
  String refusal() {
    return trusted.getAsBoolean()
        ? stored.damage()
        : "the state of the member that was asked for its snapshot is wrong";
  }

  /** Waits until the rate limit allows these bytes. Returns false if this member stops. */
  boolean awaitTurn(long bytes) {
    return throttle == null || throttle.throttledByThroughput(bytes) > 0;
  }

  /** Returns the file with this name, or null if the snapshot does not list it. */
  Path file(String name) {
    return getFileMeta(name) == null ? null : Path.of(getPath(), name);
  }

  StoredSnapshot stored() {
    return stored;
  }

  /** Returns the number of snapshots available for download. */
  public static int open() {
    return OPEN.size();
  }

  /**
   * Makes this snapshot available for download, and returns its address as {@code
   * remote://host:port/number}.
   */
  @Override
  public String generateURIForCopy() {
    String uri = super.generateURIForCopy();
    if (uri != null) {
      number = Long.parseLong(uri.substring(uri.lastIndexOf('/') + 1));
      OPEN.put(number, this);
    }
    return uri;
  }

  /** Closes the snapshots of a stopping member, so that their files can be deleted. */
  @SuppressWarnings("ReferenceEquality")
  static void endAll(LocalSnapshotStorage storage) {
    for (ServedSnapshot given : OPEN.values()) {
      if (given.storage == storage) {
        given.endQuietly();
      }
    }
  }

  @Override
  public void close() throws IOException {
    if (number == 0 || !refusal().isEmpty()) {
      end();
    } else {
      endWhenIdle();
    }
  }

  private void endWhenIdle() {
    CompletableFuture.delayedExecutor(IDLE_SECONDS, TimeUnit.SECONDS)
        .execute(() -> {
          if (System.nanoTime() - lastRequestNanos < TimeUnit.SECONDS.toNanos(IDLE_SECONDS)) {
            endWhenIdle();
          } else {
            endQuietly();
          }
        });
  }

  private void endQuietly() {
    try {
      end();
    } catch (IOException e) {
      LOG.warn("{} stays open", getPath(), e);
    }
  }

  private void end() throws IOException {
    if (ended.compareAndSet(false, true)) {
      OPEN.remove(number);
      super.close();
    }
  }
}
