package dev.lockstep.server.health;

import dev.lockstep.server.node.runtime.FirstDatabaseFence;
import java.util.List;
import java.util.Locale;

/** Finds the problems that the copies of one database report in their own status. */
final class CopyProblems {
  private static final String REBUILD =
      " If it does not recover, stop it, run 'lockstep rebuild', and start it again. Never rebuild"
          + " all nodes.";

  private static final String ARCHIVE_GAP =
      "Until it does, later moments cannot be restored from its archive. Check that the archive's"
          + " store can be reached, and has room.";

  private static final long ARCHIVE_LAG_MILLIS_MAX = 60_000;

  private final DatabaseReport report;
  private final ProblemList.Scope scope;

  private CopyProblems(DatabaseReport report, ProblemList.Scope scope) {
    this.report = report;
    this.scope = scope;
  }

  static void find(DatabaseReport report, ProblemList.Scope scope) {
    CopyProblems problems = new CopyProblems(report, scope);
    report.members().forEach(problems::of);
    ClockProblems.ofDatabase(report, scope);
  }

  private void of(MemberStatus member) {
    if (!member.answers()) {
      silent(member);
    } else if (member.text("fault").startsWith(FirstDatabaseFence.REPLACED)) {
      add(
          ProblemKind.HISTORIES_DIFFER,
          member,
          "is out of service: " + member.text("fault"),
          "See 'Two histories' in OPERATIONS.md.");
    } else {
      service(member);
      content(member);
      storage(member);
      requests(member);
    }
  }

  /** A joining member has no user accounts yet, so it cannot answer. */
  private void silent(MemberStatus member) {
    boolean runs = !member.text(MemberStatus.RUNS).isEmpty() || !scope.isMain();
    if (runs && !report.joins(member)) {
      add(
          ProblemKind.COPY_CLOSED,
          member,
          "runs, but its status is not available: " + member.failure(),
          "If it was just started, ask again. Otherwise its log says why.");
    }
  }

  private void service(MemberStatus member) {
    String fault = member.text("fault");
    if (!member.text("rebuild").isEmpty()) {
      add(
          ProblemKind.COPY_REPAIRING,
          member,
          "is copying the state of another node: " + member.text("rebuild"),
          "It serves again afterwards.");
    } else if (fault.startsWith("no majority of the replicas")) {
      add(
          ProblemKind.COPIES_DIFFER,
          member,
          "is out of service: " + fault,
          "Its state may be the right one: compare the files before you rebuild any node.");
    } else if (!fault.isEmpty() && !fault.equals(member.text("members.trouble"))) {
      add(
          ProblemKind.COPY_OUT_OF_SERVICE,
          member,
          "is out of service: " + fault,
          member.text("fault.passing").isEmpty()
              ? "Its log has more details." + (hasDonor(member) ? REBUILD : "")
              : "It opens the copy again by itself. If that does not help, check its disk and its"
                  + " log.");
    } else if (member.serves() && !report.joins(member)) {
      progress(member);
    }
    if (!member.text("members.trouble").isEmpty()) {
      scope.add(
          ProblemKind.MEMBERSHIP,
          member.id(),
          member.id() + ": " + member.text("members.trouble") + ".",
          "Its log has more details.");
    }
  }

  private void progress(MemberStatus member) {
    if (member.knowsNoLeader() && report.leader().isPresent()) {
      add(
          ProblemKind.COPY_CUT_OFF,
          member,
          "does not hear from the leader, " + report.leader().orElseThrow().id(),
          member.text("disk.full").isEmpty()
              ? "If it was just started, ask again. Otherwise check the connections between the"
                  + " nodes' ports for nodes."
              : "Its log may be waiting for room: free some space on its disk first.");
    } else if (report.behind(member) > DatabaseReport.BEHIND_MAX) {
      add(
          ProblemKind.COPY_LAGGING,
          member,
          String.format(Locale.ROOT, "is %,d log entries behind", report.behind(member)),
          "It catches up automatically. If the number grows, its disk or network is too slow.");
    }
  }

  /** Whether another node serves the member's history, so that a rebuild can succeed. */
  private boolean hasDonor(MemberStatus member) {
    return report.members().stream()
        .anyMatch(other -> other.serves() && other.history().mayBe(member.history()));
  }

  private void content(MemberStatus member) {
    String kept = member.text("condemned.directory");
    addIfReported(
        ProblemKind.COMPARISON_INCOMPLETE,
        member,
        "could not compare all of its content with the others: ",
        "checkpoint.unread",
        "Run 'lockstep verify'.");
    addIfReported(
        ProblemKind.COPY_DIVERGED,
        member,
        "has diverged: ",
        "divergence",
        "See 'Examine a diverged node' in OPERATIONS.md."
            + (kept.isEmpty() ? "" : " Then delete " + kept + "."));
    addIfReported(
        ProblemKind.COPY_STUCK, member, "is stuck: ", "stuck", "Its log has more details.");
  }

  private void storage(MemberStatus member) {
    if (!member.diskFailure().isEmpty()) {
      failingDisk(member);
    }
    if (!member.text("disk.full").isEmpty()) {
      scope
          .list()
          .add(
              ProblemKind.DISK_FULL,
              member.id(),
              "The disk of %s is full: %s.".formatted(member.id(), member.text("disk.full")),
              "Free some space; it continues automatically.");
    }
    addIfReported(
        ProblemKind.SNAPSHOT_FAILING,
        member,
        "cannot take snapshots, so its log grows: ",
        "snapshot.failure",
        "Check its disk; it tries again automatically.");
    addIfReported(
        ProblemKind.SNAPSHOT_FAILING,
        member,
        "cannot receive a snapshot: ",
        "snapshot.receiveFailure",
        "It tries again automatically. If that lasts, check its disk and the leader's.");
    if (member.serves()) {
      addIfReported(
          ProblemKind.COPY_DAMAGED,
          member,
          "has a damaged snapshot: ",
          "snapshot.damage",
          "It takes a new one automatically. Test its disk.");
    }
    addIfReported(
        ProblemKind.ARCHIVE_FAILING, member, "does not archive: ", "archive.failure", ARCHIVE_GAP);
    addIfReported(
        ProblemKind.ARCHIVE_ABANDONED,
        member,
        "has begun a new archive, because its log lacks writes that are archived in ",
        "archive.abandoned",
        "Its data was probably set back to a disk snapshot. 'lockstep restore --archive DIR"
            + " --verify' lists the old archive, which is kept.");
    long lagMillis = member.number("archive.lagMillis");
    if (member.text("archive.failure").isEmpty() && lagMillis > ARCHIVE_LAG_MILLIS_MAX) {
      add(
          ProblemKind.ARCHIVE_LATE,
          member,
          "does not archive: it is " + lagMillis / 1_000 + " s behind",
          ARCHIVE_GAP);
    }
  }

  private void failingDisk(MemberStatus member) {
    long working =
        report.voters().stream()
            .filter(voter -> voter.canStore() && voter.diskFailure().isEmpty())
            .count();
    boolean stays = member.leads() && working < report.majority();
    scope
        .list()
        .add(
            ProblemKind.DISK_FAILING,
            member.id(),
            "The disk of %s fails: %s.".formatted(member.id(), member.diskFailure())
                + (stays ? " It stays the leader, because no majority has working disks." : ""),
            "Check the disk and what else uses it. The node goes on by itself when the disk"
                + " works.");
  }

  private void requests(MemberStatus member) {
    for (String reason : member.text("crash.refused").split("\t", -1)) {
      if (!reason.isEmpty()) {
        scope.add(
            ProblemKind.STATEMENT_REFUSED,
            "",
            "A statement is refused for up to ten minutes, because " + reason + ".",
            "See 'Statements that kill a node' in LIMITS.md.");
      }
    }
  }

  /**
   * Advises skipping an entry only if all members wait for it, and one can never agree to fail it.
   */
  static void lastResort(DatabaseReport report, ProblemList.Scope scope) {
    List<MemberStatus> members = report.members();
    if (members.stream().anyMatch(member -> member.text("stuck").isEmpty())) {
      return;
    }
    members.stream()
        .map(member -> member.number("stuck.undecidable"))
        .filter(index -> members.stream().allMatch(m -> m.number("applied.index") < index))
        .findFirst()
        .ifPresent(index ->
            scope.add(
                ProblemKind.ENTRY_UNDECIDABLE,
                "",
                "No node can apply the entry at index %d, and they cannot agree to fail it."
                    .formatted(index),
                "Try the remedies above first: skipping the entry loses the write, even if it was acknowledged. As a last resort, stop all nodes, run 'lockstep recover --data DIR --skip-entry %d' on each, and start them."
                    .formatted(index)));
  }

  private void addIfReported(
      ProblemKind kind, MemberStatus member, String predicate, String key, String nextStep) {
    if (!member.text(key).isEmpty()) {
      add(kind, member, predicate + member.text(key), nextStep);
    }
  }

  private void add(ProblemKind kind, MemberStatus member, String predicate, String nextStep) {
    scope.add(kind, member.id(), member.id() + " " + predicate + ".", nextStep);
  }
}
