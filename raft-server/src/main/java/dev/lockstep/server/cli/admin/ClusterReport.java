package dev.lockstep.server.cli.admin;

import dev.lockstep.server.node.runtime.FirstDatabaseFence;
import dev.lockstep.server.placement.DatabaseSummary;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A cluster's health, with advice for the operator, derived from each member's status.
 *
 * @param members all members, in the order of the cluster
 * @param otherProblems what the members of the other databases have reported
 */
public record ClusterReport(List<Member> members, List<String> otherProblems) {
  /** The status key that marks a member that is running but refused to report its status. */
  static final String RUNS = "runs";

  /**
   * How many log entries a member may lag behind before the report flags it. A busy cluster may
   * apply this many entries between the status responses of two members.
   */
  private static final long BEHIND_MAX = 10_000;

  private static final String REBUILD =
      " If it does not recover, stop it, run 'lockstep rebuild', and start it again. Never rebuild"
          + " all nodes.";

  private static final long MB = 1_000_000;
  private static final long ARCHIVE_LAG_MILLIS_MAX = 60_000;

  /**
   * A cluster member and its status response.
   *
   * @param values the status values by name; empty if the member did not respond
   * @param failure why the status is unavailable, or an empty string on success
   */
  public record Member(String id, String address, Map<String, String> values, String failure) {
    public boolean answers() {
      return failure.isEmpty();
    }

    String text(String name) {
      return values.getOrDefault(name, "");
    }

    public long number(String name) {
      String value = text(name);
      return value.isEmpty() ? 0 : Long.parseLong(value);
    }

    boolean serves() {
      return answers() && text("fault").isEmpty();
    }

    boolean canStore() {
      return serves() && text("disk.full").isEmpty() && text("stuck").isEmpty();
    }
  }

  public ClusterReport {
    members = List.copyOf(members);
    otherProblems = List.copyOf(otherProblems);
  }

  public ClusterReport(List<Member> members) {
    this(members, List.of());
  }

  /** Returns the databases other than the first. Only the first database's report has them. */
  List<DatabaseSummary> otherDatabases() {
    return DatabaseSummary.ofStatuses(statuses());
  }

  private List<Map<String, String>> statuses() {
    return members.stream().filter(Member::answers).map(Member::values).toList();
  }

  /** Returns the member that leads in the latest term. */
  Optional<Member> leader() {
    return members.stream()
        .filter(member -> "LEADER".equals(member.text("role")))
        .max(Comparator.comparingLong(member -> member.number("term")));
  }

  /** Returns the voters according to the leader, or else to the most up-to-date member. */
  private List<Member> voters() {
    Optional<List<String>> counted =
        leader()
            .map(member -> member.text("members.voters"))
            .filter(ids -> !ids.isEmpty())
            .map(ids -> List.of(ids.split(",")));
    if (counted.isPresent()) {
      return members.stream().filter(member -> counted.get().contains(member.id())).toList();
    }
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
  private Map<String, String> joining() {
    Map<String, String> joining = new LinkedHashMap<>();
    String told = leader().map(member -> member.text("members.joining")).orElse("");
    for (String member : told.isEmpty() ? new String[0] : told.split(",")) {
      joining.put(
          member.substring(0, member.indexOf('=')), member.substring(member.indexOf('=') + 1));
    }
    // Also add non-voters that report a snapshot download themselves. The leader lists only the
    // joining members that answered its last poll in time.
    List<Member> voters = voters();
    for (Member member : members) {
      long expected = member.number("snapshot.expectedBytes");
      if (expected > 0 && !voters.contains(member)) {
        joining.putIfAbsent(member.id(), member.number("snapshot.receivedBytes") + "/" + expected);
      }
    }
    return joining;
  }

  boolean joins(Member member) {
    return joining().containsKey(member.id());
  }

  /** Formats a joining member's progress, such as {@code n2 joins: 12 of 226 MB}. */
  private static String joins(String id, String bytes) {
    long received = Long.parseLong(bytes.substring(0, bytes.indexOf('/')));
    long expected = Long.parseLong(bytes.substring(bytes.indexOf('/') + 1));
    return id
        + " joins"
        + (expected == 0 ? "" : ": %d of %d MB".formatted(received / MB, expected / MB));
  }

  /** Returns how long ago a member last finished comparing all its content with the majority. */
  OptionalLong passAgeMillis() {
    return members.stream()
        .map(member -> member.text("checkpoint.passAgeMillis"))
        .filter(age -> !age.isEmpty())
        .mapToLong(Long::parseLong)
        .min();
  }

  /** Returns the SQL mode of the serving member that has applied the most, if it reports one. */
  Optional<String> sqlMode() {
    return members.stream()
        .filter(Member::serves)
        .max(Comparator.comparingLong(member -> member.number("applied.index")))
        .map(member -> member.values().get("setting.sqlMode"));
  }

  private int majority() {
    return voters().size() / 2 + 1;
  }

  /** Returns how many more voters may fail before writes stop; negative if they have stopped. */
  long spare() {
    return voters().stream().filter(Member::serves).count() - majority();
  }

  /** Returns how many more nodes may fail before any database takes no writes. */
  long nodesThatMayFail() {
    return createdDatabases()
        .mapToLong(other -> other.spareVoters(statuses()))
        .reduce(Math.max(0, spare()), Math::min);
  }

  private Stream<DatabaseSummary> createdDatabases() {
    return otherDatabases().stream().filter(other -> !other.state().equals("creating"));
  }

  boolean takesWrites() {
    return voters().stream().filter(Member::canStore).count() >= majority()
        && leader().filter(Member::canStore).isPresent();
  }

  long behind(Member member) {
    // Ignore members that are out of service: they may have another cluster's entries.
    long most =
        members.stream()
            .filter(Member::serves)
            .mapToLong(other -> other.number("applied.index"))
            .max()
            .orElse(0);
    return Math.max(0, most - member.number("applied.index"));
  }

  /**
   * Returns a heading such as {@code Cluster demo, database shop}, with the names that the first
   * responding member reports.
   */
  String name() {
    return members.stream()
        .filter(Member::answers)
        .findFirst()
        .map(
            member -> "Cluster " + member.text("cluster") + ", database " + member.text("database"))
        .orElse("Cluster");
  }

  /** Summarizes the cluster's state in one sentence. */
  String summary() {
    if (!takesWrites()) {
      return name() + ": takes no writes";
    }
    String leads = name() + ": takes writes, " + leader().orElseThrow().id() + " leads; ";
    long spare = nodesThatMayFail();
    StringBuilder summary =
        new StringBuilder(leads)
            .append(
                switch ((int) spare) {
                  case 0 -> "no node may fail";
                  case 1 -> "one node may fail";
                  default -> spare + " nodes may fail";
                });
    if (spare < spare()) {
      summary.append(
          createdDatabases()
              .filter(other -> other.spareVoters(statuses()) == spare)
              .map(DatabaseSummary::name)
              .collect(Collectors.joining(", ", ", because of ", "")));
    }
    joining().forEach((id, bytes) -> summary.append("; ").append(joins(id, bytes)));
    return summary.toString();
  }

  /** Lists the problems, each with its remedy. */
  List<String> problems() {
    List<String> problems = new ArrayList<>(HistoryProblems.of(members));
    if (spare() < 0) {
      problems.add(
          "Only %d of %d nodes serve, and writes need %d. Start the others; nothing that was acknowledged is lost."
              .formatted(majority() + spare(), voters().size(), majority()));
    } else if (leader().isEmpty()) {
      problems.add(
          "There is no leader. An election takes a second or two: ask again. If there is still"
              + " none, the winner may be applying a long write; or check the connections between"
              + " the nodes' ports for nodes.");
    }
    problems.addAll(problemsOfMembers());
    TreeSet<String> versions = new TreeSet<>();
    members.stream()
        .filter(Member::answers)
        .forEach(
            member ->
                versions.add(
                    member.text("version.lockstep")
                        + " with SQLite "
                        + member.text("version.sqlite")));
    if (versions.size() > 1) {
      problems.add("The nodes run different versions: " + String.join(", ", versions) + ".");
    }
    problems.addAll(
        ClockReport.problems(
            members.stream().filter(member -> member.answers() && !joins(member)).toList()));
    formatProblem().ifPresent(problems::add);
    if (leader().filter(member -> !member.text("setting.sqlModePending").isEmpty()).isPresent()) {
      problems.add(
          "The new database switches to the standard SQL mode as soon as all nodes run. Statements"
              + " wait until then.");
    }
    members.stream()
        .flatMap(member -> List.of(member.text("crash.refused").split("\t")).stream())
        .filter(reason -> !reason.isEmpty())
        .distinct()
        .map(reason -> "A statement is refused for up to ten minutes, because " + reason)
        .forEach(problems::add);
    for (DatabaseSummary other : createdDatabases().toList()) {
      if (other.leader().isEmpty()) {
        problems.add(
            "Database %1$s has no leader; 'lockstep status --database %1$s' says why."
                .formatted(other.name()));
      }
    }
    problems.addAll(otherProblems);
    return problems;
  }

  List<String> problemsOfMembers() {
    List<String> problems = new ArrayList<>();
    members.forEach(member -> problemsOf(member, problems));
    lastResort().ifPresent(problems::add);
    return problems;
  }

  /**
   * Advises skipping an entry only if all members wait for it, and one can never agree to fail it.
   */
  private Optional<String> lastResort() {
    if (members.stream().anyMatch(member -> member.text("stuck").isEmpty())) {
      return Optional.empty();
    }
    return members.stream()
        .map(member -> member.number("stuck.undecidable"))
        .filter(
            index ->
                index > 0
                    && members.stream().allMatch(member -> member.number("applied.index") < index))
        .findFirst()
        .map(
            index ->
                "No node can apply the entry at index %1$d, and they cannot agree to fail it. Try the remedies above first: skipping the entry loses the write, even if it was acknowledged. As a last resort, stop all nodes, run 'lockstep recover --data DIR --skip-entry %1$d' on each, and start them."
                    .formatted(index));
  }

  /**
   * Describes the members that keep the cluster from upgrading to a newer data format, because they
   * run an older version or do not respond. Returns empty if no upgrade is blocked.
   */
  private Optional<String> formatProblem() {
    long agreed = members.stream().mapToLong(m -> m.number("format.agreed")).max().orElse(0);
    long newest = members.stream().mapToLong(m -> m.number("format")).max().orElse(0);
    List<String> holding = new ArrayList<>();
    for (Member member : members) {
      if (!member.answers()) {
        holding.add(member.id() + " does not answer");
      } else if (member.number("format") < newest) {
        holding.add(member.id() + " runs " + member.text("version.lockstep"));
      }
    }
    return newest <= agreed || holding.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "Features of format %d are not available, and the cluster stays at format %d, until all nodes can read it: %s. Upgrade and start them, or remove them."
                .formatted(newest, agreed, String.join(", ", holding)));
  }

  /** Whether another node serves the member's history, so that a rebuild can succeed. */
  private boolean hasDonor(Member member) {
    return members.stream()
        .anyMatch(
            other ->
                other.serves()
                    && HistoryProblems.historyOf(other).mayBe(HistoryProblems.historyOf(member)));
  }

  private void problemsOf(Member member, List<String> problems) {
    String id = member.id();
    if (!member.answers() && joins(member)) {
      // Not a problem: a joining member has not received the user accounts yet, so it cannot
      // authenticate the status request.
      return;
    }
    if (!member.text(RUNS).isEmpty()) {
      problems.add(
          "%s runs, but its status is not available: %s. If it was just started, ask again."
              .formatted(id, member.failure()));
      return;
    }
    if (!member.answers()) {
      problems.add(
          "%s does not answer at %s: %s. Check whether its machine and its process run. It catches up automatically."
              .formatted(id, member.address(), member.failure()));
      return;
    }
    if (member.text("fault").startsWith(FirstDatabaseFence.REPLACED)) {
      problems.add("%s is out of service: %s.".formatted(id, member.text("fault")));
      return;
    }
    if (!member.text("rebuild").isEmpty()) {
      problems.add(
          "%s is copying the state of another node: %s. It serves again afterwards."
              .formatted(id, member.text("rebuild")));
    } else if (member.text("fault").startsWith("no majority of the replicas")) {
      problems.add(
          "%s is out of service: %s. Its state may be the right one: compare the files before you rebuild any node."
              .formatted(id, member.text("fault")));
    } else if (!member.serves() && !member.text("fault").equals(member.text("members.trouble"))) {
      problems.add(
          "%s is out of service: %s. Its log has more details.%s"
              .formatted(id, member.text("fault"), hasDonor(member) ? REBUILD : ""));
    }
    if (!member.text("checkpoint.unread").isEmpty()) {
      problems.add(
          "%s could not compare all of its content with the others: %s."
              .formatted(id, member.text("checkpoint.unread")));
    }
    if (!member.text("divergence").isEmpty()) {
      String kept = member.text("condemned.directory");
      problems.add(
          "%s has diverged: %s. See 'Examine a diverged node' in OPERATIONS.md.%s"
              .formatted(
                  id,
                  member.text("divergence"),
                  kept.isEmpty() ? "" : " Then delete " + kept + "."));
    }
    if (!member.text("stuck").isEmpty()) {
      problems.add("%s is stuck: %s.".formatted(id, member.text("stuck")));
    }
    if (!member.text("disk.full").isEmpty()) {
      problems.add(
          "The disk of %s is full: %s. Free some space; it continues automatically."
              .formatted(id, member.text("disk.full")));
    }
    if (member.serves() && !joins(member) && behind(member) > BEHIND_MAX) {
      problems.add(
          String.format(
              Locale.ROOT,
              "%s is %,d log entries behind. It catches up automatically. If the number grows, its"
                  + " disk or network is too slow.",
              id,
              behind(member)));
    }
    if (!member.text("snapshot.failure").isEmpty()) {
      problems.add(
          "%s cannot take snapshots, so its log grows: %s."
              .formatted(id, member.text("snapshot.failure")));
    }
    String archiveFails = member.text("archive.failure");
    if (!archiveFails.isEmpty() || member.number("archive.lagMillis") > ARCHIVE_LAG_MILLIS_MAX) {
      problems.add(
          "%s does not archive: %s. Until it does, later moments cannot be restored from its archive."
              .formatted(
                  id,
                  archiveFails.isEmpty()
                      ? "it is %d s behind".formatted(member.number("archive.lagMillis") / 1_000)
                      : archiveFails));
    }
    if (!member.text("members.trouble").isEmpty()) {
      problems.add("%s: %s.".formatted(id, member.text("members.trouble")));
    }
  }
}
