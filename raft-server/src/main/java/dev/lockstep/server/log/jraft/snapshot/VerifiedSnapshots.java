package dev.lockstep.server.log.jraft.snapshot;

import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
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
import dev.lockstep.server.log.TermStarts;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores a member's Raft snapshots. A snapshot received from another member is verified and fsynced
 * before it replaces the previous one. If this member's database is known to be wrong, its
 * snapshots are not sent to others, and neither is a snapshot that is known to be damaged.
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

  /** Where {@link SnapshotRepair} has a damaged snapshot written again. */
  private final Path renewing;

  private final FailedDownloads failures = new FailedDownloads();
  private final TermRecord terms;

  /** See {@link #stored()}. Changed under this object's monitor. */
  private volatile StoredSnapshot stored;

  private volatile boolean closing;

  public VerifiedSnapshots(String directory, RaftOptions options, StateMachine machine) {
    super(directory, null, options);
    this.directory = Path.of(directory);
    this.receiving = this.directory.resolve("receiving");
    this.renewing = this.directory.resolve("renewing");
    this.terms = new TermRecord(this.directory.toAbsolutePath().getParent());
    this.options = options;
    this.machine = machine;
  }

  @Override
  public boolean init(Void nothing) {
    if (!super.init(nothing)) {
      return false;
    }
    discardRenewal();
    if (stored() != null) {
      stored().requestCheck();
    }
    return true;
  }

  /** Returns a writer whose snapshot is known to {@link #stored()} as soon as it is complete. */
  @Override
  public SnapshotWriter create(boolean fromEmpty) {
    if (super.create(fromEmpty) instanceof LocalSnapshotWriter prepared) {
      // The engine's writer has emptied and made the directory, and holds nothing open.
      LocalSnapshotWriter writer =
          new LocalSnapshotWriter(prepared.getPath(), this, options) {
            @Override
            public void close(boolean keepDataOnError) throws IOException {
              super.close(keepDataOnError);
              stored();
            }
          };
      return writer.init(null) ? writer : null;
    }
    return null;
  }

  /** Returns the terms of the entries that snapshots replace. */
  public TermRecord terms() {
    return terms;
  }

  /** Returns the latest snapshot, or null if there is none. */
  synchronized StoredSnapshot stored() {
    long index = getLastSnapshotIndex();
    if (index > 0 && (stored == null || stored.index() != index)) {
      stored = new StoredSnapshot(directory, index);
    }
    return stored;
  }

  /** Returns a writer for new files of the latest snapshot, or null if none can be made. */
  LocalSnapshotWriter beginRenewal(SnapshotMeta meta) {
    LocalSnapshotWriter writer = new LocalSnapshotWriter(renewing.toString(), this, options);
    return writer.init(null) && writer.saveMeta(meta) ? writer : null;
  }

  /** Puts the written files in place of the damaged ones, unless there is a newer snapshot. */
  synchronized void completeRenewal(StoredSnapshot damaged, LocalSnapshotWriter writer)
      throws IOException {
    if (!writer.sync()) {
      throw new IOException("the snapshot's description cannot be written in " + renewing);
    }
    if (stored() == damaged) {
      damaged.replaceFiles(renewing);
      stored = new StoredSnapshot(directory, damaged.index());
    }
  }

  void discardRenewal() {
    try {
      PartialSnapshot.remove(renewing);
    } catch (IOException e) {
      LOG.warn("{} stays on disk", renewing, e);
    }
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
  public synchronized SnapshotReader open() {
    StoredSnapshot latest = stored();
    if (latest != null) {
      latest.restoreDescription();
    }
    SnapshotReader reader = super.open();
    if (reader == null) {
      return null;
    }
    // Opening the reader incremented the snapshot's reference count. Do not close that reader: the
    // ServedSnapshot that replaces it decrements the count when it is closed.
    ServedSnapshot given =
        new ServedSnapshot(
            this, throttle, address, options, reader.getPath(), machine::isTrusted, stored());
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
              failures,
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

  void discardPartial() throws IOException {
    partial = null;
    PartialSnapshot.remove(receiving);
  }

  /**
   * Verifies a complete download and makes it the current snapshot.
   *
   * @throws IOException if that fails; the download is then discarded
   */
  void install(PartialSnapshot complete) throws IOException {
    SnapshotWriter created = create(true);
    if (created == null) {
      throw new IOException("no snapshot can be made in " + directory);
    }
    try {
      complete.moveTo(created);
      Path files = Path.of(created.getPath());
      checkReceived(files);
      SnapshotFiles.force(files);
    } catch (Exception | Error e) {
      created.setError(RaftError.EINTERNAL, "the snapshot is not used: %s", e);
      created.close();
      PartialSnapshot.remove(receiving);
      throw new IOException(e instanceof IOException ? e.getMessage() : e.toString(), e);
    } finally {
      partial = null;
    }
    long index = ((LocalSnapshotWriter) created).getSnapshotIndex();
    created.close();
    if (getLastSnapshotIndex() != index) {
      throw new IOException("the snapshot at index " + index + " did not replace the former one");
    }
  }

  private void checkReceived(Path files) throws IOException {
    try {
      machine.checkSnapshot(files.resolve(SnapshotFiles.STATE_DIRECTORY));
    } catch (Exception e) {
      // The temporary directory's name would point at the wrong machine.
      String reason = String.valueOf(e.getMessage()).replace(files + File.separator, "");
      throw new IOException("what the sender has sent fails its check: " + reason, e);
    }
  }

  SnapshotReader openReceived() {
    return open();
  }

  /** Adds the terms, the latest snapshot's damage and the state of downloads to the status. */
  public void describe(Map<String, String> values) {
    StoredSnapshot latest = stored;
    values.put(TermStarts.STATUS_KEY, terms.starts().text());
    values.put("snapshot.damage", latest == null ? "" : latest.damage());
    values.put("snapshot.receiveFailure", failures.reason());
    PartialSnapshot present = partial;
    if (present != null) {
      values.put("snapshot.receivedBytes", String.valueOf(present.bytes()));
      values.put("snapshot.expectedBytes", String.valueOf(present.bytesExpected()));
    }
  }
}
