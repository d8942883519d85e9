package dev.lockstep.server.backup;

import dev.lockstep.server.apply.Replica;
import dev.lockstep.server.apply.ReplicaSnapshots;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.Digest;
import dev.lockstep.server.command.VoidedWrite;
import dev.lockstep.server.log.CommittedEntry;
import dev.lockstep.server.log.ForwardingStateMachine;
import dev.lockstep.server.log.StateMachine;
import dev.lockstep.server.store.DirectoryStore;
import dev.lockstep.server.store.ObjectStore;
import dev.lockstep.server.store.StoreLocation;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A node's continuous archive, which consists of base backups and of every applied log entry with
 * the digest of its result. The archive intercepts entries on their way from the log to the
 * replica, without blocking either. Only taking a snapshot waits a few seconds for archiving to
 * catch up, because the log may drop entries after a snapshot. Thread-safe.
 */
public final class Archive implements AutoCloseable {
  private static final long SNAPSHOT_WAITS_MILLIS = 10_000;

  private final String place;
  private final EntryArchive entries;

  /** Uploads segments to an object store; null if the archive is a local directory. */
  private final SegmentUpload upload;

  private final BaseBackups bases;
  private final Replica replica;

  private Archive(Replica replica, ArchiveOptions options, BaseBackups.Origin origin)
      throws IOException {
    Path directory = options.directory();
    StoreLocation location = options.store();
    boolean stored = location != null;
    this.place = (stored ? location : directory).toString();
    this.replica = replica;
    // Each background thread owns and closes its own store client.
    this.upload =
        stored ? new SegmentUpload(directory, ObjectStore.open(location), origin.database()) : null;
    this.bases =
        new BaseBackups(
            directory,
            stored ? ObjectStore.open(location) : new DirectoryStore(directory),
            origin,
            replica,
            options);
    this.entries =
        new EntryArchive(
            directory,
            stored ? EntryArchive.Kind.SPOOL : EntryArchive.Kind.ARCHIVE,
            origin.cluster(),
            origin.database(),
            bases::require);
  }

  /**
   * Starts archiving. An unavailable destination is retried indefinitely.
   *
   * @param options the options for this node's part of the archive
   * @param cluster the cluster name stored in the database
   * @throws IOException if the object store's client library is missing
   */
  public static Archive open(
      Replica replica,
      ArchiveOptions options,
      String cluster,
      String database,
      String node,
      String sqliteVersion,
      String lockstepVersion)
      throws IOException {
    Archive archive =
        new Archive(
            replica,
            options,
            new BaseBackups.Origin(cluster, database, node, sqliteVersion, lockstepVersion));
    archive.entries.start();
    archive.bases.start();
    if (archive.upload != null) {
      archive.upload.start();
    }
    return archive;
  }

  /**
   * Returns a state machine that wraps the replica and archives the applied entries. Pass it to the
   * log instead of the replica.
   */
  public StateMachine stateMachine() {
    return new Watched();
  }

  /** Adds the archive's location, progress and last error to a node's status. */
  public void describe(Map<String, String> values) {
    BackupManifest newest = bases.newest();
    long written = entries.archived();
    long lagMillis = entries.lagMillis(newest == null ? 0 : newest.state().index());
    values.put("archive.directory", place);
    values.put("archive.index", String.valueOf(upload == null ? written : upload.uploaded()));
    values.put(
        "archive.lagMillis",
        String.valueOf(
            upload == null ? lagMillis : Math.max(lagMillis, upload.lagMillis(written))));
    values.put("archive.base.index", newest == null ? "" : "" + newest.state().index());
    values.put("archive.base.time", newest == null ? "" : newest.time().toString());
    values.put(
        "archive.failure",
        Stream.of(upload == null ? "" : upload.failure(), entries.failure(), bases.failure())
            .filter(failure -> !failure.isEmpty())
            .findFirst()
            .orElse(""));
  }

  /** Flushes the queued entries, and stops the background threads. */
  @Override
  public void close() throws InterruptedException {
    bases.close();
    entries.close();
    if (upload != null) {
      upload.close();
    }
  }

  /** Wraps the replica to archive the entries that it applies. */
  private final class Watched extends ForwardingStateMachine {
    /**
     * The log entries that have been passed to the replica but not yet to the archive, because
     * their results are not known yet.
     */
    private final Deque<CommittedEntry> applying = new ArrayDeque<>();

    /** Whether an entry of unknown fate was left out. No restore could use the later ones. */
    private boolean hasGap;

    Watched() {
      super(replica);
    }

    @Override
    public void apply(Iterator<CommittedEntry> batch) {
      try {
        replica.apply(
            new Iterator<>() {
              @Override
              public boolean hasNext() {
                return batch.hasNext();
              }

              @Override
              public CommittedEntry next() {
                // Archive the entries whose results are known by now. A replica whose database is
                // known to be wrong no longer applies entries. In that case, archive them all
                // without waiting, or the queue would keep growing.
                archiveUpTo(replica.isTrusted() ? replica.appliedIndex() : Long.MAX_VALUE);
                CommittedEntry entry = batch.next();
                applying.add(entry);
                return entry;
              }
            });
      } finally {
        // An entry that is left unapplied may still be voided. The log delivers it again.
        archiveUpTo(replica.isTrusted() ? replica.appliedIndex() : Long.MAX_VALUE);
        applying.clear();
      }
    }

    /**
     * Passes the pending log entries up to this index to the archive. Each is stored with a
     * cumulative hash of the results of all entries up to it. The hash is zero if it is unknown
     * because the replica has not applied the entry since the node started.
     */
    private void archiveUpTo(long index) {
      while (!applying.isEmpty() && applying.element().index() <= index) {
        CommittedEntry entry = applying.remove();
        hasGap |= replica.stuckEntries().mayBeVoided(entry);
        if (hasGap) {
          // The state was given up before the verdict. A new base backup bridges the gap.
          entries.skipTo(entry.index());
        } else {
          entries.offer(
              asApplied(entry), replica.history().digestAt(entry.index()).orElse(Digest.ZERO));
        }
      }
    }

    /** Replaces a voided write, so that no restore runs it. */
    private CommittedEntry asApplied(CommittedEntry entry) {
      if (!replica.stuckEntries().isVoided(entry.index())) {
        return entry;
      }
      byte[] substitute = VoidedWrite.replacing(Command.decode(entry.command())).encode();
      return new CommittedEntry(entry.index(), entry.term(), substitute, null);
    }

    /**
     * Returns the index from which the Raft log must redeliver entries after a restart. This is the
     * replica's resume index or the last archived index, whichever is lower. Entries that were
     * applied but not yet archived before a crash thus still reach the archive.
     */
    @Override
    public long resumeIndex() {
      return Math.max(0, Math.min(replica.resumeIndex(), entries.archived()));
    }

    @Override
    public SnapshotWriter beginSnapshot() {
      SnapshotWriter writer = replica.beginSnapshot();
      long index = entries.given();
      return new SnapshotWriter() {
        @Override
        public void write(Path target) throws Exception {
          entries.awaitArchived(index, SNAPSHOT_WAITS_MILLIS);
          writer.write(target);
        }

        @Override
        public void close() {
          writer.close();
        }
      };
    }

    @Override
    public void loadSnapshot(Path snapshot, long index, long term)
        throws IOException, SQLException {
      entries.skipTo(ReplicaSnapshots.lastCommandOf(snapshot));
      replica.loadSnapshot(snapshot, index, term);
    }

    @Override
    public void opening() {
      entries.logCloses(false);
      replica.opening();
    }

    @Override
    public void closing() {
      entries.logCloses(true);
      replica.closing();
    }
  }
}
