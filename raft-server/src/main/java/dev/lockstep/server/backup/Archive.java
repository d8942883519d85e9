package dev.lockstep.server.backup;

import dev.lockstep.server.apply.Replica;
import dev.lockstep.server.apply.ReplicaSnapshots;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.Digest;
import dev.lockstep.server.command.VoidedWrite;
import dev.lockstep.server.log.CommittedEntry;
import dev.lockstep.server.log.ForwardingStateMachine;
import dev.lockstep.server.log.StateMachine;
import dev.lockstep.server.store.ObjectStore;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.Map;

/**
 * A node's continuous archive, which consists of base backups and of every applied log entry with
 * the digest of its result. The archive intercepts entries on their way from the log to the
 * replica, without blocking either. Only taking a snapshot waits a few seconds for archiving to
 * catch up, because the log may drop entries after a snapshot. Thread-safe.
 */
public final class Archive implements AutoCloseable {
  private static final long SNAPSHOT_WAITS_MILLIS = 10_000;

  private final ArchiveSupervisor supervisor;
  private final EntryArchive entries;
  private final Replica replica;

  private Archive(Replica replica, ArchiveSupervisor supervisor) {
    this.replica = replica;
    this.supervisor = supervisor;
    this.entries = supervisor.entries();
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
    return open(
        replica,
        options,
        ObjectStore::open,
        new BaseBackups.Origin(cluster, database, node, sqliteVersion, lockstepVersion));
  }

  static Archive open(
      Replica replica, ArchiveOptions options, Destination.Stores stores, BaseBackups.Origin origin)
      throws IOException {
    ArchiveSupervisor supervisor = new ArchiveSupervisor(options, stores, origin, replica);
    supervisor.start();
    return new Archive(replica, supervisor);
  }

  /** Gives the log, without which an existing archive is not continued. */
  public void logOpened(CommittedLog log) {
    supervisor.logOpened(log);
  }

  /**
   * Lets the archive reach the present moment when it closes. Call while the log still runs. Blocks
   * for up to a second.
   */
  public void prepareClose() {
    supervisor.confirmLastHeartbeat();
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
    supervisor.describe(values);
  }

  /** Flushes the queued entries, and stops the background threads. */
  @Override
  public void close() throws InterruptedException {
    supervisor.close();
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
                supervisor.delivered(entry.index());
                return entry;
              }
            });
      } finally {
        // An entry that is left unapplied may still be voided. The log delivers it again.
        archiveUpTo(replica.isTrusted() ? replica.appliedIndex() : Long.MAX_VALUE);
        applying.clear();
        supervisor.wake();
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
      supervisor.snapshotHas(replica.appliedIndex());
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
      long lastCommand = ReplicaSnapshots.lastCommandOf(snapshot);
      entries.skipTo(lastCommand);
      supervisor.delivered(lastCommand);
      supervisor.snapshotHas(index);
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
