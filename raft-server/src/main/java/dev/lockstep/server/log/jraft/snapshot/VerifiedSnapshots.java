package dev.lockstep.server.log.jraft.snapshot;

import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.option.SnapshotCopierOptions;
import com.alipay.sofa.jraft.storage.SnapshotThrottle;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotCopier;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotStorage;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotWriter;
import com.alipay.sofa.jraft.util.Endpoint;
import com.alipay.sofa.jraft.util.ThreadPoolsFactory;
import com.google.protobuf.ByteString;
import dev.lockstep.server.log.StateMachine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores a member's Raft snapshots. A snapshot received from another member is verified and fsynced
 * before it replaces the previous one. If this member's database is known to be wrong, its
 * snapshots are not sent to others.
 *
 * <p>SOFAJRaft's own storage class verifies nothing. Also, if it fails to install a received
 * snapshot, for example on a full disk, it mistakes the previous snapshot for the new one.
 */
public final class VerifiedSnapshots extends LocalSnapshotStorage {
  private static final Logger LOG = LoggerFactory.getLogger(VerifiedSnapshots.class);

  private final StateMachine machine;
  private final RaftOptions options;
  private SnapshotThrottle throttle;
  private Endpoint address;

  private final Path directory;

  /** The directory of an incomplete download, which survives restarts. */
  private final Path receiving;

  /** The download in progress, or null. */
  private volatile PartialSnapshot partial;

  private volatile boolean closing;

  public VerifiedSnapshots(String directory, RaftOptions options, StateMachine machine) {
    super(directory, null, options);
    this.directory = Path.of(directory);
    this.receiving = this.directory.resolve("receiving");
    this.options = options;
    this.machine = machine;
  }

  @Override
  public void setSnapshotThrottle(SnapshotThrottle newThrottle) {
    super.setSnapshotThrottle(newThrottle);
    throttle = newThrottle;
  }

  @Override
  public void setServerAddr(Endpoint newAddress) {
    super.setServerAddr(newAddress);
    address = newAddress;
  }

  /** Opens the latest snapshot, for local loading or for sending to another member. */
  @Override
  public SnapshotReader open() {
    SnapshotReader reader = super.open();
    if (reader == null) {
      return null;
    }
    // Opening the reader incremented the snapshot's reference count. Do not close that reader: the
    // ServedSnapshot that replaces it decrements the count when it is closed.
    ServedSnapshot given =
        new ServedSnapshot(this, throttle, address, options, reader.getPath(), machine::isTrusted);
    return given.init(null) ? given : reader;
  }

  @Override
  public SnapshotCopier startToCopyFrom(String uri, SnapshotCopierOptions copierOptions) {
    try {
      SnapshotDownload download =
          new SnapshotDownload(
              new RemoteSnapshot(uri, copierOptions.getRaftClientService()),
              this,
              throttle,
              () -> closing);
      download.start(task -> ThreadPoolsFactory.runInThread(copierOptions.getGroupId(), task));
      return download;
    } catch (IllegalArgumentException | RejectedExecutionException e) {
      LOG.warn("not downloading the snapshot at {}", uri, e);
      return null;
    }
  }

  /** Aborts the current download, which can resume after a restart. */
  public void closing() {
    closing = true;
  }

  /** Stops serving snapshots, after SOFAJRaft has stopped. */
  public void closed() {
    ServedSnapshot.endAll(this);
  }

  /** Starts or resumes the download of the snapshot with this manifest. */
  PartialSnapshot partial(ByteString manifest) throws IOException {
    partial = PartialSnapshot.open(receiving, manifest);
    return partial;
  }

  /**
   * Verifies a complete download and makes it the current snapshot.
   *
   * @throws IOException if that fails; the download is then discarded
   */
  void install(PartialSnapshot complete) throws IOException {
    SnapshotWriter created = super.create(true);
    if (created == null) {
      throw new IOException("no snapshot can be made in " + directory);
    }
    try {
      complete.moveTo(created);
      Path files = Path.of(created.getPath());
      machine.checkSnapshot(files.resolve(SnapshotFiles.STATE_DIRECTORY));
      SnapshotFiles.force(files);
    } catch (Exception | Error e) {
      created.setError(RaftError.EINTERNAL, "the snapshot is not used: %s", e);
      created.close();
      PartialSnapshot.remove(receiving);
      throw new IOException("it is not used: " + e, e);
    } finally {
      partial = null;
    }
    long index = ((LocalSnapshotWriter) created).getSnapshotIndex();
    created.close();
    if (getLastSnapshotIndex() != index) {
      throw new IOException("the snapshot at index " + index + " did not replace the former one");
    }
  }

  SnapshotReader openReceived() {
    return open();
  }

  /** Adds the progress of the current snapshot download, if any, to the status values. */
  public void describe(Map<String, String> values) {
    PartialSnapshot present = partial;
    if (present != null) {
      values.put("snapshot.receivedBytes", String.valueOf(present.bytes()));
      values.put("snapshot.expectedBytes", String.valueOf(present.bytesExpected()));
    }
  }
}
