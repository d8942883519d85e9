package dev.lockstep.server.confirm;

import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.WireReader;
import dev.lockstep.protocol.WireWriter;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * What a member knows about the marked entries from {@code first} to {@code last}. It is safe to
 * act on a report of any age.
 *
 * @param passed the index up to which the member knows the fate of all entries
 * @param next the first entry for whose decision the member waits, or 0
 * @param voided the entries that the member knows to be voided
 * @param results the hashes that the member has computed and not committed, by index. Each assumes
 *     that the earlier ones stand
 * @param votes see {@link Votes}
 */
public record ResultReport(
    Sender sender,
    long first,
    long last,
    long passed,
    long next,
    Set<Long> voided,
    Map<Long, Long> results,
    Map<Long, Long> votes) {
  private static final int ENTRIES_MAX = 1 << 16;

  /** How a member is getting on. The ordinals are wire codes. */
  public enum Progress {
    RUNNING,
    /** It has waited long, and asks the members that have no result to second its votes. */
    OVERDUE,
    /** It computes no results, because it is stuck at an entry, out of service, or leaving. */
    UNABLE
  }

  /**
   * The member that reports.
   *
   * @param sqlite its version of SQLite
   */
  public record Sender(String node, String incarnation, String sqlite, Progress progress) {}

  /**
   * Returns the member's vote on its next entry if others may second it, or null. A vote for a
   * result that the member no longer has, as after an earlier entry was voided, might never be
   * computed again.
   */
  Long standingVote() {
    Long vote = votes.get(next);
    return vote != null && (vote == Votes.VOID || vote.equals(results.get(next))) ? vote : null;
  }

  boolean isAbout(long index) {
    return first <= index && index <= last;
  }

  /** A founder's incarnation is empty until the first leader has recorded it. */
  boolean isFrom(ClusterMember member) {
    return sender.node.equals(member.id())
        && (member.incarnation().isEmpty() || sender.incarnation.equals(member.incarnation()));
  }

  public byte[] encode() {
    WireWriter out = new WireWriter();
    Stream.of(sender.node, sender.incarnation, sender.sqlite).forEach(out::writeString);
    out.writeVarInt(sender.progress.ordinal());
    LongStream.of(first, last, passed, next).forEach(out::writeVarLong);
    out.writeVarInt(voided.size());
    voided.forEach(out::writeVarLong);
    for (Map<Long, Long> hashes : List.of(results, votes)) {
      out.writeVarInt(hashes.size());
      hashes.forEach((index, hash) -> {
        out.writeVarLong(index);
        out.writeLong(hash);
      });
    }
    return out.toByteArray();
  }

  /** Ignores further bytes, so that later versions can add fields. */
  public static ResultReport decode(byte[] bytes) {
    WireReader in = new WireReader(bytes);
    Progress[] all = Progress.values();
    Sender sender =
        new Sender(
            name(in), name(in), name(in), all[in.readNonNegativeInt(all.length - 1, "progress")]);
    long first = in.readVarLong();
    long last = in.readVarLong();
    long passed = in.readVarLong();
    long next = in.readVarLong();
    Set<Long> voided = new HashSet<>();
    for (int left = in.readCount(ENTRIES_MAX, "voided entries"); left > 0; left--) {
      voided.add(in.readVarLong());
    }
    return new ResultReport(sender, first, last, passed, next, voided, hashes(in), hashes(in));
  }

  private static String name(WireReader in) {
    return in.readString(Limits.NAME_BYTES_MAX, "bytes of a name");
  }

  private static Map<Long, Long> hashes(WireReader in) {
    Map<Long, Long> hashes = new HashMap<>();
    for (int left = in.readCount(ENTRIES_MAX, "hashes"); left > 0; left--) {
      hashes.put(in.readVarLong(), in.readLong());
    }
    return hashes;
  }
}
