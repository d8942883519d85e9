package dev.lockstep.server.node.runtime;

import dev.lockstep.protocol.AdminResponse;
import dev.lockstep.protocol.Topology;
import dev.lockstep.server.log.TermStarts;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.directory.AsideDirectory;
import dev.lockstep.server.node.directory.DataDirectory;
import dev.lockstep.server.node.directory.RebuildMark;
import dev.lockstep.server.node.membership.Members;
import dev.lockstep.server.node.membership.Readmission;
import dev.lockstep.server.state.SetAside;
import dev.lockstep.server.state.SetAside.Retention;
import dev.lockstep.server.state.snapshot.StateQuarantine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The steps by which a copy that has lost its log, its vote or its place becomes a new, empty
 * member. Nothing is changed before the others are found to be a healthy majority. From then on a
 * mark keeps the old log closed, so every step may be repeated after a crash. One thread at a time
 * takes the steps.
 */
final class LostCopy {
  /** A new copy stores the database twice: as its snapshot, and as its state. */
  private static final int FILES_OF_A_COPY = 2;

  private final NodeConfig config;
  private final DataDirectory directory;
  private final Members members;
  private final StateQuarantine quarantine;
  private final AsideDirectory aside;
  private final RebuildMark mark;

  LostCopy(
      NodeConfig config,
      DataDirectory directory,
      Members members,
      StateQuarantine quarantine,
      AsideDirectory aside) {
    this.config = config;
    this.directory = directory;
    this.members = members;
    this.quarantine = quarantine;
    this.aside = aside;
    this.mark = new RebuildMark(directory.lossMark());
  }

  /** The group has removed the former self. */
  record Removal(AdminResponse.Members known, TermStarts terms, long neededBytes) {}

  /**
   * Returns why the copy has given up or lost its place in the group, or null if it has not. Asks
   * the other members.
   *
   * @throws IOException if the copy must not be opened at all
   */
  String givenUp() throws IOException {
    directory.checkInPlace();
    String reason = mark.read();
    if (reason != null && members.isAlone()) {
      // An operator has recovered the database from this very copy.
      mark.remove();
      return null;
    }
    if (reason != null) {
      return reason;
    }
    members.askWhetherReplaced();
    return members.replacement().orElse(null);
  }

  /**
   * Asks for the removal of the former self. The log must be closed.
   *
   * @param nodes the cluster's nodes
   * @return empty until the removal is committed
   * @throws IOException with the reason to wait
   */
  Optional<Removal> leave(String reason, List<Topology.Member> nodes) throws IOException {
    Readmission group = Readmission.ask(config, members, nodes);
    boolean begins = mark.read() == null;
    if (begins) {
      group.checkReplaceable();
    }
    members.restoreFiles();
    if (begins) {
      checkOneDisk();
    }
    long neededBytes = FILES_OF_A_COPY * group.stateBytes();
    SetAside.Copy own = describe(reason, Long.MAX_VALUE, group.terms());
    boolean expendable = own.note().retention() == Retention.EXPENDABLE;
    aside.requireRoom(neededBytes - (expendable ? own.bytes() - keptBytes() : 0));
    if (begins) {
      mark.write(reason);
    }
    if (group.isRemoved()) {
      return Optional.of(new Removal(group.known(), group.terms(), neededBytes));
    }
    group.askForRemoval();
    return Optional.empty();
  }

  /** A rename cannot cross disks, and would take along one that is mounted in the folder. */
  private void checkOneDisk() throws IOException {
    for (Path part :
        List.of(directory.logOf(config.database()), directory.stateOf(config.database()))) {
      if (Files.exists(part) && !aside.isOnDiskOf(part)) {
        throw new IOException(
            part + " is on a disk of its own; let the node join again with empty directories");
      }
    }
  }

  /** Sets the closed copy aside, and leaves an empty one with a new incarnation in its place. */
  void beginAnew(String reason, Removal removal) throws IOException {
    aside.takeStates(directory.condemnedOf(config.database()));
    aside.takeFolder(describe(reason, removal.known().version(), removal.terms()));
    aside.makeRoom(removal.neededBytes());
    members.beginAnew(members.history(), removal.known().members());
    mark.remove();
  }

  /**
   * Describes the copy for setting it aside. The leader that commits its removal has all committed
   * entries, so the copy is expendable, unless its state is not, is ahead of that removal, or does
   * not fit the leader's terms.
   */
  private SetAside.Copy describe(String reason, long removalIndex, TermStarts terms)
      throws IOException {
    String database = config.database();
    Path folder = directory.databaseOf(database);
    long index = StateQuarantine.appliedIndexIn(directory.stateOf(database));
    String condemned = new RebuildMark(directory.rebuildMarkOf(database)).read();
    Optional<String> loss = StateQuarantine.lossIn(directory.stateOf(database), terms);
    Retention retention =
        index >= removalIndex || loss.isPresent()
            ? Retention.EXAMINE
            : index == 0
                ? Retention.EXPENDABLE
                : quarantine.retention(condemned == null ? reason : condemned);
    return new SetAside.Copy(
        folder,
        new SetAside.Note(
            database, members.history().name(), index, loss.orElse(reason), retention));
  }

  /** Returns the size of the condemned states in the folder that must outlive it. */
  private long keptBytes() throws IOException {
    return quarantine.list().stream()
        .filter(state -> state.note().retention() != Retention.EXPENDABLE)
        .mapToLong(SetAside.Copy::bytes)
        .sum();
  }
}
