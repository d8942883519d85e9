package dev.lockstep.server.health;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the members of one database have reported.
 *
 * @param members in the order of the cluster
 */
public record DatabaseReport(List<MemberStatus> members) {
  /**
   * How many log entries a copy may be behind and still count as current. A busy cluster may apply
   * this many entries between the status responses of two members.
   */
  static final long BEHIND_MAX = 10_000;

  public DatabaseReport {
    members = List.copyOf(members);
  }

  public List<MemberStatus> answering() {
    return members.stream().filter(MemberStatus::answers).toList();
  }

  /** Returns the database's name; empty if no member answers. */
  public String name() {
    return answering().stream().findFirst().map(member -> member.text("database")).orElse("");
  }

  /** Returns the member that leads in the latest term. */
  public Optional<MemberStatus> leader() {
    return members.stream()
        .filter(MemberStatus::leads)
        .max(Comparator.comparingLong(member -> member.number("term")));
  }

  /** Returns the voters according to the leader, or else all that should vote. */
  List<MemberStatus> voters() {
    return leader()
        .map(member -> member.text("members.voters"))
        .filter(ids -> !ids.isEmpty())
        .map(ids -> List.of(ids.split(",")))
        .map(ids -> members.stream().filter(member -> ids.contains(member.id())).toList())
        .orElseGet(this::wantedVoters);
  }

  /** Returns the members that the most up-to-date one does not list as learners. */
  private List<MemberStatus> wantedVoters() {
    List<String> learners =
        members.stream()
            .max(Comparator.comparingLong(member -> member.number("applied.index")))
            .map(member -> List.of(member.text("members.learners").split(",")))
            .orElse(List.of());
    return members.stream().filter(member -> !learners.contains(member.id())).toList();
  }

  /**
   * Returns the joining members with their download progress, as {@code received/expected} bytes.
   */
  public Map<String, String> joining() {
    Map<String, String> joining = new LinkedHashMap<>();
    String told = leader().map(member -> member.text("members.joining")).orElse("");
    for (String member : told.isEmpty() ? new String[0] : told.split(",")) {
      joining.put(
          member.substring(0, member.indexOf('=')), member.substring(member.indexOf('=') + 1));
    }
    // Also add non-voters that report a snapshot download themselves. The leader lists only the
    // joining members that answered its last poll in time.
    List<MemberStatus> voters = voters();
    for (MemberStatus member : members) {
      long expected = member.number("snapshot.expectedBytes");
      if (expected > 0 && !voters.contains(member)) {
        joining.putIfAbsent(member.id(), member.number("snapshot.receivedBytes") + "/" + expected);
      }
    }
    return joining;
  }

  public boolean joins(MemberStatus member) {
    return joining().containsKey(member.id());
  }

  /** Returns how long ago a member last finished comparing all its content with the majority. */
  public OptionalLong passAgeMillis() {
    return members.stream()
        .map(member -> member.text("checkpoint.passAgeMillis"))
        .filter(age -> !age.isEmpty())
        .mapToLong(Long::parseLong)
        .min();
  }

  /** Returns the SQL mode of the serving member that has applied the most, if it reports one. */
  public Optional<String> sqlMode() {
    return members.stream()
        .filter(MemberStatus::serves)
        .max(Comparator.comparingLong(member -> member.number("applied.index")))
        .map(member -> member.values().get("setting.sqlMode"));
  }

  int majority() {
    return voters().size() / 2 + 1;
  }

  Quorum quorum() {
    return new Quorum(
        name(),
        ids(wantedVoters().stream()),
        ids(voters().stream()),
        ids(voters().stream().filter(this::isCurrent)),
        leader().isPresent() || answering().stream().anyMatch(m -> !m.text("leader").isEmpty()));
  }

  /** Whether a member follows a leader closely, and can store its entries without delay. */
  boolean isCurrent(MemberStatus member) {
    return member.canStore()
        && member.diskFailure().isEmpty()
        && !member.knowsNoLeader()
        && behind(member) <= BEHIND_MAX;
  }

  private static Set<String> ids(Stream<MemberStatus> members) {
    return members.map(MemberStatus::id).collect(Collectors.toSet());
  }

  public boolean takesWrites() {
    return voters().stream().filter(MemberStatus::canStore).count() >= majority()
        && leader().filter(MemberStatus::canStore).isPresent();
  }

  public long behind(MemberStatus member) {
    // Ignore members that are out of service: they may have another cluster's entries.
    long most =
        members.stream()
            .filter(MemberStatus::serves)
            .mapToLong(other -> other.number("applied.index"))
            .max()
            .orElse(0);
    return Math.max(0, most - member.number("applied.index"));
  }
}
