package dev.lockstep.server.apply;

import dev.lockstep.server.command.CommandProposal;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.log.CommittedEntry;
import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.log.Proposal;
import dev.lockstep.server.state.AppliedState;
import dev.lockstep.server.state.ReplicaFault;
import dev.lockstep.server.state.StateOptions;
import dev.lockstep.server.state.snapshot.StateQuarantine;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A batch of log entries to apply. Each entry's proposal is completed once, in log order. */
final class EntryBatch {
  private static final Logger LOG = LoggerFactory.getLogger(EntryBatch.class);

  static final int ENTRIES_MAX = 1_000;
  static final int BYTES_MAX = 4 << 20;

  private final List<CommittedEntry> entries = new ArrayList<>();
  private List<PendingCommand> commands = List.of();
  private int ended;

  private EntryBatch() {}

  static EntryBatch take(Iterator<CommittedEntry> batch) {
    EntryBatch taken = new EntryBatch();
    long bytes = 0;
    while (taken.entries.size() < ENTRIES_MAX && bytes < BYTES_MAX && batch.hasNext()) {
      CommittedEntry entry = batch.next();
      taken.entries.add(entry);
      bytes += entry.command().length;
    }
    return taken;
  }

  /** Notifies the proposals that their entries are committed. */
  void committed(long nanoTime) {
    for (CommittedEntry entry : entries) {
      if (entry.proposal() instanceof CommandProposal proposal) {
        proposal.committed(nanoTime);
      }
    }
  }

  int count() {
    return entries.size();
  }

  /** Returns the index of the last entry. A batch is never empty. */
  long lastIndex() {
    return entries.get(entries.size() - 1).index();
  }

  /**
   * Says so if the log has replaced entries that this state has applied. Terms never decrease along
   * a log, so no entry up to the applied index can have a later term than the applied entry. Raft
   * replaces a committed entry only if a majority has forgotten it, as after restoring an old disk.
   */
  Optional<String> lossOf(AppliedState applied) {
    for (CommittedEntry entry : entries) {
      if (entry.index() > applied.index()) {
        break;
      } else if (entry.term() > applied.term()) {
        return Optional.of(
            "%s: it is at index %d of term %d, but their entry %d is of term %d"
                .formatted(
                    StateQuarantine.LOST_ENTRIES,
                    applied.index(),
                    applied.term(),
                    entry.index(),
                    entry.term()));
      }
    }
    return Optional.empty();
  }

  /**
   * Checks the order of the entries and decodes those that are not applied yet.
   *
   * @throws ReplicaFault if the entries are out of order or an entry cannot be read
   */
  List<PendingCommand> decode(AppliedState applied, StateOptions options) {
    List<PendingCommand> decoded = new ArrayList<>(entries.size());
    long index = 0;
    long term = 0;
    for (CommittedEntry entry : entries) {
      if (entry.index() <= index || entry.term() < term) {
        throw new ReplicaFault(
            "the log gave index "
                + entry.index()
                + " of term "
                + entry.term()
                + " after index "
                + index
                + " of term "
                + term);
      }
      index = entry.index();
      term = entry.term();
      if (index <= applied.index()) {
        continue;
      }
      if (term < applied.term()) {
        throw new ReplicaFault(
            "the log gave index "
                + index
                + " of term "
                + term
                + ", but index "
                + applied.index()
                + " of term "
                + applied.term()
                + " is applied");
      }
      decoded.add(PendingCommand.decode(entry, options));
    }
    commands = decoded;
    return decoded;
  }

  /** Returns the decoded commands that are not applied yet. */
  List<PendingCommand> after(AppliedState applied) {
    return commands.stream().filter(command -> command.index() > applied.index()).toList();
  }

  /**
   * Reports the result of each log entry up to {@code index} to the proposal that is waiting for
   * it, if any.
   */
  void end(long index) {
    // The batch may start with entries that had been applied before. They were not decoded, so they
    // are missing from the list of commands. No proposal should be waiting for them.
    int skipped = entries.size() - commands.size();
    while (ended < entries.size() && entries.get(ended).index() <= index) {
      int position = ended++;
      Proposal proposal = entries.get(position).proposal();
      PendingCommand command = position < skipped ? null : commands.get(position - skipped);
      CommandResult result = command == null ? null : command.takeResult();
      if (proposal == null) {
        continue;
      }
      try {
        if (command != null && proposal instanceof CommandProposal waiting) {
          waiting.applied(command.index(), result);
        } else {
          proposal.failed(
              new LogFailure(
                  LogFailure.Kind.UNKNOWN, "the entry was applied before, or is not a command"));
        }
      } catch (RuntimeException | OutOfMemoryError e) {
        // Log the error and continue: the entry is already applied, and the remaining proposals
        // still need their results.
        LOG.error("reporting the result of a command threw an exception", e);
      }
    }
  }

  /** Fails all proposals that have not completed yet. The outcome of their commands is unknown. */
  void fail(LogFailure failure) {
    while (ended < entries.size()) {
      Proposal proposal = entries.get(ended++).proposal();
      if (proposal == null) {
        continue;
      }
      try {
        proposal.failed(failure);
      } catch (RuntimeException e) {
        LOG.error("reporting the failure of a command threw an exception", e);
      }
    }
  }
}
