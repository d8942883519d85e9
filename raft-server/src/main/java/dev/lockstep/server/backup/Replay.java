package dev.lockstep.server.backup;

import dev.lockstep.server.apply.Replica;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.Digest;
import dev.lockstep.server.state.AppliedState;
import java.util.List;
import java.util.Optional;

/** Takes the entries that a restore reads from the archive. Not thread-safe. */
interface Replay {
  AppliedState applied();

  void apply(List<ArchiveSegment.Entry> entries) throws BackupException;

  /** Returns the digest of the results up to an entry that was just applied. */
  Optional<Digest> digestAfter(ArchiveSegment.Entry entry);

  /** Runs the entries. */
  record OnReplica(Replica replica) implements Replay {
    @Override
    public AppliedState applied() {
      return replica.applied();
    }

    @Override
    public void apply(List<ArchiveSegment.Entry> entries) throws BackupException {
      replica.apply(entries.stream().map(ArchiveSegment.Entry::entry).iterator());
      if (replica.fault().isPresent()) {
        throw new BackupException(
            "the entries cannot be applied after index "
                + replica.appliedIndex()
                + ": "
                + replica.fault().get());
      }
    }

    @Override
    public Optional<Digest> digestAfter(ArchiveSegment.Entry entry) {
      return replica.history().digestAt(entry.index());
    }
  }

  /** Runs nothing, and assumes that each entry gives the archived result. */
  final class Dry implements Replay {
    private AppliedState applied;

    Dry(AppliedState base) {
      this.applied = base;
    }

    @Override
    public AppliedState applied() {
      return applied;
    }

    @Override
    public void apply(List<ArchiveSegment.Entry> entries) {
      for (ArchiveSegment.Entry entry : entries) {
        long clock = Command.decode(entry.entry().command()).clockAfter(applied.clockMillis());
        applied = new AppliedState(entry.index(), entry.entry().term(), clock, entry.digest());
      }
    }

    @Override
    public Optional<Digest> digestAfter(ArchiveSegment.Entry entry) {
      return Optional.of(entry.digest());
    }
  }
}
