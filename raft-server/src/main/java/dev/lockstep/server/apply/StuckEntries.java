package dev.lockstep.server.apply;

import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.server.command.Mark;
import dev.lockstep.server.log.CommittedEntry;
import dev.lockstep.server.state.ApplyingMark;
import dev.lockstep.server.state.CommitDoubt;
import dev.lockstep.server.state.VoidLedger;
import dev.lockstep.sql.runtime.FirstFormat;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles a client's write that this replica cannot apply: isolates it from its batch, and holds
 * the apply thread until {@link VoidAgreement} has a verdict or a retry is due. The thread that
 * runs entries is thus also the one that promises not to. Other threads may call the public
 * methods, {@link #describe} and {@link #awaitsVerdict}.
 */
public final class StuckEntries {
  private static final Logger LOG = LoggerFactory.getLogger(StuckEntries.class);

  /** The log keeps two snapshots' worth of entries, whose voided ones must fit into a report. */
  private static final int VOIDS_PER_SNAPSHOT = VoidReport.VOIDED_MAX / 4;

  private final StateWriter writer;
  private final ReplicaHealth health;
  private final ResourceShortage shortage;
  private final DamageCheck damageCheck;
  private final CommitDoubt doubt;
  private final VoidAgreement agreement;
  private final NavigableSet<Long> skipped;
  private final StuckStatus status = new StuckStatus();

  // The entry that earlier processes have left unfinished, and how many of them died in it.
  private final long unfinished;
  private final long deaths;

  /** Null outside a node, as in a restore. Every fault then counts as local. */
  private volatile ReplicaPeers peers;

  /** Entries up to this index are applied one at a time, to find the one that fails. */
  private long aloneUpTo;

  private volatile FailingEntry failing;

  /** The version of the last member list that was found to need no {@link #catchUp}. */
  private long checkedMembers = -1;

  StuckEntries(
      StateWriter writer,
      ReplicaHealth health,
      ResourceShortage shortage,
      DamageCheck damageCheck,
      VoidAgreement agreement,
      Set<Long> skipped,
      ApplyingMark mark) {
    this.writer = writer;
    this.health = health;
    this.shortage = shortage;
    this.damageCheck = damageCheck;
    this.doubt = writer.doubt();
    this.agreement = agreement;
    this.skipped = new TreeSet<>(skipped);
    this.unfinished = mark.unfinished();
    this.deaths = mark.deaths();
    this.aloneUpTo = deaths > 0 ? unfinished : 0;
  }

  /** Returns the agreement whose ledger lies beside a state directory. */
  static VoidAgreement openAgreement(Path state) throws IOException {
    return new VoidAgreement(
        VoidLedger.read(state),
        ledger -> {
          try {
            ledger.write(state);
            return true;
          } catch (IOException e) {
            LOG.debug("the ledger of voided entries was not written", e);
            return false;
          }
        });
  }

  /** Call before the log is opened. */
  public void connect(ReplicaPeers newPeers) {
    peers = newPeers;
  }

  /** See {@link CommitDoubt#logOpened}. Until then, this member promises nothing. */
  public void logOpened(long lastIndex, long acknowledged) {
    doubt.logOpened(lastIndex, acknowledged);
  }

  /** Describes an entry that has been without a verdict for some seconds, and the remedy. */
  public Optional<String> problem() {
    return status.lasting();
  }

  /** Whether the entry is known to be voided. */
  public boolean isVoided(long index) {
    Set<Long> voided =
        index <= writer.applied().index() ? writer.voided() : agreement.ledger().voided();
    return !voided.isEmpty() && voided.contains(index);
  }

  /** Whether the others may void this unapplied entry without asking this member again. */
  public boolean mayBeVoided(CommittedEntry entry) {
    return isPromised(entry.index())
        || (entry.index() > writer.applied().index()
            && Mark.of(entry.command()).needsConfirmation());
  }

  boolean isPromised(long index) {
    return index == agreement.ledger().promised() && index > writer.applied().index();
  }

  boolean isFailing() {
    return failing != null;
  }

  StuckStatus status() {
    return status;
  }

  String name(PendingCommand command) {
    return StuckStatus.name(command, peers);
  }

  boolean awaitsVerdict() {
    return status.isOpen();
  }

  /** Adds to a status that already has the applied index. */
  void describe(Map<String, String> values) {
    NavigableSet<Long> voided = new TreeSet<>(agreement.ledger().voided());
    voided.addAll(writer.voided());
    VoidReport.describe(status.offered(), agreement.durablePromise(), voided, values);
    problem().ifPresent(problem -> values.put("stuck", problem));
  }

  /**
   * Returns how many of the unapplied commands may be applied together now, perhaps none. Marks the
   * first command if it must not run. Blocks while its fate is open.
   */
  int admit(List<PendingCommand> commands) {
    forgetSettled();
    PendingCommand first = commands.get(0);
    long known =
        writer.format() < FirstFormat.VOIDED_WRITES
            ? endOfFormat(commands)
            : catchUp(first.index());
    if (known < first.index()) {
      return 0;
    }
    long special = nextSpecial(first.index());
    if (special == first.index()) {
      settle(first);
      return health.distrust() == null ? 1 : 0;
    }
    int count = commands.size();
    while (commands.get(count - 1).index() > Math.min(known, special - 1)) {
      count--;
    }
    return count;
  }

  /** Returns the index up to which the commands run under the current format. */
  private static long endOfFormat(List<PendingCommand> commands) {
    for (PendingCommand command : commands) {
      if (command.changesFormat()) {
        return command.index();
      }
    }
    return Long.MAX_VALUE;
  }

  /** Returns the index up to which nothing can have been voided without this member's knowledge. */
  private long catchUp(long index) {
    long members = writer.members().version();
    if (members == checkedMembers) {
      return Long.MAX_VALUE;
    }
    if (peers == null || !peers.hasJoined() || isListed()) {
      checkedMembers = members;
      return Long.MAX_VALUE;
    }
    if (agreement.ledger().knownUpTo() < index) {
      agreement.catchUp(index, peers.ask());
    }
    if (agreement.ledger().knownUpTo() < index) {
      status.joining(index);
      shortage.pause();
    }
    return agreement.ledger().knownUpTo();
  }

  /** Returns the first entry from this index on that must not simply run in a batch. */
  private long nextSpecial(long index) {
    if (index <= aloneUpTo) {
      return index;
    }
    VoidLedger ledger = agreement.ledger();
    long next = Math.min(ceiling(skipped, index), ceiling(ledger.voided(), index));
    next = ledger.promised() >= index ? Math.min(next, ledger.promised()) : next;
    return unfinished >= index ? Math.min(next, unfinished) : next;
  }

  private static long ceiling(NavigableSet<Long> indexes, long index) {
    Long next = indexes.isEmpty() ? null : indexes.ceiling(index);
    return next == null ? Long.MAX_VALUE : next;
  }

  private void settle(PendingCommand command) {
    long index = command.index();
    if (command.isVoided()) {
      return;
    }
    if (!isVoidable(command)) {
      if (skipped.contains(index)) {
        command.skip();
      }
    } else if (skipped.contains(index) || isVoided(index)) {
      command.markVoided();
    } else if (peers != null) {
      recall(command);
      if (failing != null && (failing.needsVerdict() || isPromised(index))) {
        awaitVerdict(command);
      }
      if (failing != null && failing.needsCopy()) {
        health.condemn(
            "another member has applied "
                + name(command)
                + ", but here "
                + failing.fault().description);
      }
    }
  }

  /** Takes over what earlier processes have found out about the entry. */
  private void recall(PendingCommand command) {
    long index = command.index();
    if (index == unfinished && command.isVacuum()) {
      // VACUUM commits before its index is stored.
      doubt.extendTo(index);
    }
    if (failing == null && index == unfinished && deaths >= FailingEntry.DEATHS_TO_FAIL) {
      failing = new FailingEntry(index, EntryFault.DEATH, deaths, System.nanoTime());
    } else if (failing == null && isPromised(index)) {
      failing = new FailingEntry(index, EntryFault.EARLIER, 0, System.nanoTime());
    }
  }

  private void awaitVerdict(PendingCommand command) {
    long index = command.index();
    String name = name(command);
    List<ClusterMember> others = others();
    while (health.distrust() == null) {
      health.checkRunning();
      List<VoidReport> reports = peers.ask();
      boolean offers = isPromised(index) || (isListed() && !doubt.covers(index));
      VoidAgreement.Verdict verdict = agreement.decide(index, offers, others, reports);
      if (verdict != VoidAgreement.Verdict.OPEN) {
        status.clear();
        accept(verdict, command, name);
        return;
      }
      status.waiting(failing, name, offers, VoidAgreement.unready(index, others, reports));
      shortage.pause();
      if (!isPromised(index) && failing.isRetryDue(System.nanoTime())) {
        return;
      }
    }
  }

  private void accept(VoidAgreement.Verdict verdict, PendingCommand command, String name) {
    if (verdict == VoidAgreement.Verdict.STANDS) {
      failing.markLocal();
      LOG.warn(
          "another member has applied {}, but here {}; if that lasts, stop this node and run"
              + " 'lockstep rebuild --data DIR'",
          name,
          failing.fault().description);
      return;
    }
    command.markVoided();
    voided(name, "no member can apply it: " + failing.fault().description);
  }

  /**
   * Records that the members have voted to void a marked entry. Returns false if the disk fails.
   */
  boolean voidUnconfirmed(PendingCommand command) {
    if (agreement.voided(command.index()) != VoidAgreement.Verdict.VOIDED) {
      return false;
    }
    voided(name(command), "its result differs between members, or too few can compute it");
    return true;
  }

  private void voided(String name, String reason) {
    LOG.warn("{} is voided, because {}", name, reason);
    if (agreement.ledger().voided().size() % VOIDS_PER_SNAPSHOT == 0) {
      peers.compactLog();
    }
  }

  /**
   * Takes note that applying has failed.
   *
   * @param tried the commands that were applied together
   * @return false if the caller must handle the failure as this node's own
   */
  boolean failed(Throwable failure, List<PendingCommand> tried) {
    EntryFault fault = EntryFault.of(failure);
    if (fault == null || peers == null || writer.format() < FirstFormat.VOIDED_WRITES) {
      return false;
    }
    if (fault == EntryFault.DEFECT && failing == null) {
      LOG.error(
          "applying the entries from index {} threw an exception", tried.get(0).index(), failure);
    }
    // Only the reopened file tells whether the failure came after a commit. Reopening also discards
    // the caches, which a bug may have left half changed.
    if (fault == EntryFault.DAMAGE || fault == EntryFault.DEFECT) {
      writer.reopen();
    }
    PendingCommand last = tried.get(tried.size() - 1);
    if (!writer.readAgain() || last.index() <= writer.applied().index()) {
      return false;
    }
    if (last.index() > aloneUpTo) {
      aloneUpTo = last.index();
      return fault != EntryFault.MEMORY;
    }
    if (!isVoidable(last) || last.isVoided()) {
      return false;
    }
    noteFailure(last.index(), fault);
    if (fault == EntryFault.FULL && failing.needsVerdict()) {
      writer.releaseWal();
    } else if (fault == EntryFault.DAMAGE && others().isEmpty()) {
      // No other member can show that it is the file that is damaged.
      damageCheck.checkFile();
    }
    return failing.needsVerdict() || failing.needsCopy();
  }

  /**
   * Takes note that this member does not get the result that was chosen for a marked entry. Perhaps
   * no member does, because an earlier entry was voided after the vote, or SQLite has changed.
   */
  void cannotReproduce(PendingCommand command, boolean isFirstUnapplied) {
    aloneUpTo = Math.max(aloneUpTo, command.index());
    if (isFirstUnapplied) {
      noteFailure(command.index(), EntryFault.OTHER_RESULT);
    }
  }

  private void noteFailure(long index, EntryFault fault) {
    if (failing == null) {
      failing = new FailingEntry(index, fault, 0, System.nanoTime());
    } else {
      failing.failedAgain(fault, System.nanoTime());
    }
  }

  /** Forgets a failing entry once it is applied, or the state is given up. */
  void forgetSettled() {
    if (failing != null
        && (failing.index() <= writer.applied().index() || health.distrust() != null)) {
      failing = null;
      status.clear();
    }
  }

  private boolean isVoidable(PendingCommand command) {
    return writer.format() >= FirstFormat.VOIDED_WRITES && command.isClientWrite();
  }

  private boolean isListed() {
    return writer.members().members().stream().anyMatch(peers::isSelf);
  }

  private List<ClusterMember> others() {
    return writer.members().members().stream().filter(member -> !peers.isSelf(member)).toList();
  }
}
