package dev.lockstep.server.apply;

import dev.lockstep.protocol.ClusterMember;
import java.util.Collections;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a member's status tells the others about entries that cannot be applied. It is safe to act
 * on a report of any age.
 *
 * @param applied the member's applied index
 * @param offered the entry that has failed on the member, and for which it can promise; or 0
 * @param promised the entry that the member has durably promised not to run; or 0
 * @param voided the latest voided entries that the member knows, at most {@link #VOIDED_MAX}
 */
public record VoidReport(
    String node,
    String incarnation,
    long applied,
    long offered,
    long promised,
    NavigableSet<Long> voided) {
  /** Bounds the size of a status. */
  static final int VOIDED_MAX = 1_000;

  private static final String OFFERED = "void.offered";
  private static final String PROMISED = "void.promised";
  private static final String VOIDED = "void.indexes";

  public VoidReport {
    voided = Collections.unmodifiableNavigableSet(new TreeSet<>(voided));
  }

  /** Whether the member has passed the entry, so that {@link #voided} tells its fate. */
  boolean covers(long index) {
    return applied >= index && (voided.size() < VOIDED_MAX || voided.first() <= index);
  }

  /** A founder's incarnation is empty until the first leader has recorded it. */
  boolean isFrom(ClusterMember member) {
    return node.equals(member.id())
        && (member.incarnation().isEmpty() || incarnation.equals(member.incarnation()));
  }

  /** Adds to a status whose applied index was read before {@code voided} was. */
  static void describe(
      long offered, long promised, NavigableSet<Long> voided, Map<String, String> status) {
    if (offered > 0) {
      status.put(OFFERED, String.valueOf(offered));
    }
    if (promised > 0) {
      status.put(PROMISED, String.valueOf(promised));
    }
    if (!voided.isEmpty()) {
      status.put(
          VOIDED,
          voided.stream()
              .skip(Math.max(0, voided.size() - VOIDED_MAX))
              .map(String::valueOf)
              .collect(Collectors.joining(",")));
    }
  }

  /** Reads a node's status. Returns empty for the excerpt that ordinary users may see. */
  public static Optional<VoidReport> parse(Map<String, String> status) {
    if (!status.containsKey("incarnation")) {
      return Optional.empty();
    }
    return Optional.of(
        new VoidReport(
            status.get("node"),
            status.get("incarnation"),
            Long.parseLong(status.get("applied.index")),
            Long.parseLong(status.getOrDefault(OFFERED, "0")),
            Long.parseLong(status.getOrDefault(PROMISED, "0")),
            Stream.of(status.getOrDefault(VOIDED, "").split(","))
                .filter(index -> !index.isEmpty())
                .map(Long::valueOf)
                .collect(Collectors.toCollection(TreeSet::new))));
  }
}
