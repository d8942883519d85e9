package dev.lockstep.server.health;

import dev.lockstep.server.placement.CopyReport;
import dev.lockstep.server.placement.NodeReport;
import dev.lockstep.server.tls.NodeTls;
import java.time.Duration;
import java.time.Instant;

/** Finds the problems that concern all databases of a node: its process, disk and certificate. */
final class NodeProblems {
  /** A disk is low below this part of its size, which is twice the reserve that stops writes. */
  private static final long MARGIN_PART = 10;

  private static final long MARGIN_BYTES_MAX = 512L << 20;

  private static final String RENEW = "Replace its files; the node reads them again automatically.";

  private NodeProblems() {}

  static void find(DatabaseReport report, ProblemList list) {
    for (MemberStatus member : report.members()) {
      if (member.answers()) {
        disk(member, list);
        certificate(member, list);
      } else if (member.text(MemberStatus.RUNS).isEmpty() && !report.joins(member)) {
        list.add(
            ProblemKind.NODE_DOWN,
            member.id(),
            "%s does not answer at %s: %s."
                .formatted(member.id(), member.address(), member.failure()),
            "Check whether its machine and its process run. It catches up automatically when it is"
                + " back. If it is lost for good, see \"Replace a dead node\" in OPERATIONS.md.");
      }
    }
  }

  /** A snapshot or a repair writes a whole database, so the largest must fit in beside the rest. */
  private static void disk(MemberStatus member, ProblemList list) {
    if (member.text("disk.freeBytes").isEmpty()) {
      return;
    }
    long largest =
        NodeReport.ofStatus(member.values()).copies().values().stream()
            .mapToLong(CopyReport::sizeBytes)
            .reduce(member.sizeBytes(), Math::max);
    long wanted =
        largest + Math.min(MARGIN_BYTES_MAX, member.number("disk.totalBytes") / MARGIN_PART);
    long free = member.number("disk.freeBytes");
    if (free < wanted) {
      list.add(
          ProblemKind.DISK_LOW,
          member.id(),
          "The disk of %s is low: %s are free, and snapshots and repairs need %s."
              .formatted(member.id(), Units.size(free), Units.size(wanted)),
          "Free some space, or enlarge the disk.");
    }
  }

  private static void certificate(MemberStatus member, ProblemList list) {
    if (member.text(MemberStatus.CERTIFICATE_END).isEmpty()
        || member.text("clock.millis").isEmpty()) {
      return;
    }
    Instant end = Instant.ofEpochMilli(member.number(MemberStatus.CERTIFICATE_END));
    Duration left = Duration.between(Instant.ofEpochMilli(member.number("clock.millis")), end);
    if (left.isNegative()) {
      list.add(
          ProblemKind.CERTIFICATE_EXPIRED,
          member.id(),
          "The certificate of %s has expired at %s, so new connections fail."
              .formatted(member.id(), end),
          RENEW);
    } else if (left.compareTo(NodeTls.WARN_BEFORE) < 0) {
      list.add(
          ProblemKind.CERTIFICATE_EXPIRING,
          member.id(),
          "The certificate of %s expires in %s, at %s."
              .formatted(member.id(), Units.duration(left.toSeconds()), end),
          RENEW);
    }
  }
}
