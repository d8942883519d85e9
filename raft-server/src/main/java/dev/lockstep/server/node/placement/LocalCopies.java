package dev.lockstep.server.node.placement;

import dev.lockstep.protocol.AdminRequest;
import dev.lockstep.protocol.AdminResponse;
import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.server.log.LogMembers;
import dev.lockstep.server.log.LogStatus;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.admin.LeaderCall;
import dev.lockstep.server.node.directory.DatabaseDirectories;
import dev.lockstep.server.node.directory.Identity;
import dev.lockstep.server.node.membership.Members;
import dev.lockstep.server.node.membership.PeerStatuses;
import dev.lockstep.server.node.runtime.Database;
import dev.lockstep.server.node.runtime.Databases;
import dev.lockstep.server.node.runtime.HostedDatabase;
import dev.lockstep.server.placement.Action;
import dev.lockstep.server.placement.CopyReport;
import dev.lockstep.server.placement.CopyReport.Flag;
import dev.lockstep.server.placement.CopyTrouble;
import dev.lockstep.server.placement.NodePlan;
import dev.lockstep.server.placement.NodeReport;
import dev.lockstep.server.request.PeerStatus;
import dev.lockstep.server.state.MemberList;
import dev.lockstep.sql.file.EmptyDatabase;
import dev.lockstep.sql.runtime.stored.DatabaseCatalog;
import dev.lockstep.sql.runtime.stored.DatabaseEntry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Reports on this node's copies of additional databases, and carries out actions. Thread-safe. */
final class LocalCopies {
  private static final int ANSWER_MILLIS = 15_000;
  private static final long LONG_WORK_MILLIS = 500;
  private static final int PROBLEM_CHARACTERS_MAX = 1_000;

  private final Databases databases;
  private final HostedDatabase first;
  private final Set<String> admitted = ConcurrentHashMap.newKeySet();
  private final Set<String> founded = ConcurrentHashMap.newKeySet();
  private final Map<String, String> problems = new ConcurrentHashMap<>();
  private final Stalls stalls = new Stalls();

  LocalCopies(Databases databases) {
    this.databases = databases;
    this.first = databases.first();
    for (HostedDatabase copy : further()) {
      if (DatabaseDirectories.isAdmitted(copy.config().dataDirectory())) {
        admitted.add(copy.id());
      }
    }
  }

  private List<HostedDatabase> further() {
    return databases.all().stream().filter(copy -> !copy.isFirst()).toList();
  }

  boolean isAdmitted(HostedDatabase copy) {
    return admitted.contains(copy.id());
  }

  NodePlan plan(DatabaseCatalog catalog) {
    problems.keySet().removeIf(catalog::isDropped);
    Map<String, Long> progress = new HashMap<>();
    further().forEach(copy -> progress.put(copy.id(), progressOf(copy)));
    stalls.keepFailuresOf(
        catalog.live().stream()
            .filter(entry -> entry.nodes().contains(first.config().node()))
            .map(DatabaseEntry::id)
            .filter(id -> !progress.containsKey(id))
            .collect(Collectors.toSet()));
    Set<String> stalled = stalls.among(progress, TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
    return new NodePlan(catalog, report(catalog), Set.copyOf(founded), stalled);
  }

  private static long progressOf(HostedDatabase copy) {
    return copy.current()
        .map(open ->
            open.replica().stateBytes()
                + open.replica().appliedIndex()
                + download(open).snapshotReceivedBytes())
        .orElse(0L);
  }

  NodeReport report(DatabaseCatalog catalog) {
    Map<String, CopyReport> copies = new TreeMap<>();
    Set<String> replaced = new TreeSet<>();
    catalog.live().forEach(entry -> replaced.addAll(entry.replacedHistories()));
    for (HostedDatabase copy : further()) {
      CopyReport report = report(copy);
      copies.put(copy.id(), report);
      if (report.hasStarted()) {
        replaced.addAll(replacedByRecoveries(copy, catalog));
      }
    }
    Map<String, CopyTrouble> troubles = new TreeMap<>();
    Map<String, String> waits = new TreeMap<>(stalls.failures());
    databases
        .unreadable()
        .forEach((id, why) -> troubles.put(id, new CopyTrouble(CopyTrouble.State.DAMAGED, why)));
    for (HostedDatabase copy : databases.all()) {
      copy.trouble().ifPresent(trouble -> troubles.put(copy.id(), trouble));
      waits.put(copy.id(), copy.obstacle());
    }
    troubles.keySet().removeIf(catalog::isDropped);
    waits.values().removeIf(String::isEmpty);
    return new NodeReport(
            first.config().node(), first.members().start(), copies, Map.copyOf(problems), replaced)
        .withTroubles(troubles)
        .withWaits(waits);
  }

  /** Leaves out the histories of other databases, which a restore may have made ancestors. */
  private static List<String> replacedByRecoveries(HostedDatabase copy, DatabaseCatalog catalog) {
    Identity identity = copy.members().identity();
    if (identity.clusterId().equals(copy.id())) {
      return List.of();
    }
    return identity.formerIds().stream()
        .filter(id -> catalog.withHistory(id).stream().allMatch(its -> its.id().equals(copy.id())))
        .toList();
  }

  private CopyReport report(HostedDatabase copy) {
    MemberList list = copy.members().list();
    Optional<Database> open = copy.current();
    Set<Flag> flags = open.map(database -> flagsOf(database, list)).orElseGet(HashSet::new);
    if (isAdmitted(copy)) {
      flags.add(Flag.ADMITTED);
    }
    if (isJoining(copy, list)) {
      flags.add(Flag.JOINING);
    }
    CopyReport.Group group =
        new CopyReport.Group(
            list.clusterId(),
            open.map(database -> database.log().status().term()).orElse(0L),
            list.version(),
            list.members().stream()
                .collect(Collectors.toMap(ClusterMember::id, ClusterMember::incarnation)),
            flags.contains(Flag.LEADS) ? voters(open.orElseThrow(), list) : Set.of());
    return new CopyReport(
        copy.config().node(),
        copy.id(),
        copy.name(),
        copy.members().identity().incarnation(),
        flags,
        group,
        open.map(database -> database.replica().appliedIndex()).orElse(0L),
        open.map(database -> database.replica().storage().storedBytes()).orElse(-1L),
        copy.clients(),
        open.map(LocalCopies::receivedPercent).orElse(0));
  }

  private static boolean isJoining(HostedDatabase copy, MemberList list) {
    return list.version() == 0 && copy.members().identity().joined();
  }

  private static Set<Flag> flagsOf(Database database, MemberList list) {
    Set<Flag> flags = new HashSet<>();
    LogStatus status = database.log().status();
    if (!status.leader().isEmpty()
        && database.served().unavailable() == null
        && database.served().fullDisk().isEmpty()) {
      flags.add(Flag.HEALTHY);
    }
    if (status.leads()) {
      flags.add(Flag.LEADS);
      AdminResponse.Members members = database.served().membership().describe();
      if (members.settled() && members.version() == list.version()) {
        flags.add(Flag.SETTLED);
      }
      if (database.transactions().views().stream()
          .anyMatch(view -> view.progress().workMillis() > LONG_WORK_MILLIS)) {
        flags.add(Flag.BUSY);
      }
    }
    return flags;
  }

  private static Set<String> voters(Database leader, MemberList list) {
    Set<LogMembers.Address> voting =
        leader.log().members().map(LogMembers::voters).orElse(Set.of());
    return list.members().stream()
        .filter(member -> member.role() == ClusterMember.Role.VOTER)
        .filter(member -> voting.contains(new LogMembers.Address(member.host(), member.raftPort())))
        .map(ClusterMember::id)
        .collect(Collectors.toSet());
  }

  private static int receivedPercent(Database database) {
    if (database.replica().appliedIndex() > 0) {
      return 100;
    }
    PeerStatus status = download(database);
    return (int)
        Math.min(
            100,
            100 * status.snapshotReceivedBytes() / Math.max(1, status.snapshotExpectedBytes()));
  }

  private static PeerStatus download(Database database) {
    Map<String, String> values = new HashMap<>();
    database.log().describe(values);
    return PeerStatus.parse(values);
  }

  /** Blocks. Only one action for each database may run at a time. */
  void carryOut(Action action) throws IOException {
    String id = action.id();
    if (action instanceof Action.Found found) {
      found(found);
    } else if (action instanceof Action.Join join) {
      join(join);
    } else if (action instanceof Action.Admit) {
      DatabaseDirectories.admit(databases.withId(id).orElseThrow().config().dataDirectory());
      admitted.add(id);
    } else if (action instanceof Action.Delete delete) {
      delete(delete);
    } else if (action instanceof Action.SetAside) {
      databases.setAside(id, "lockstep recover has continued the database without this copy");
      admitted.remove(id);
    } else if (action instanceof Action.Remove remove) {
      // A former node would take its successor's copy for its own lost one.
      checkStillANode();
      ask(remove.leader(), AdminRequest.ChangeMember.Change.REMOVE, remove.node());
    } else if (action instanceof Action.HandOver handOver) {
      ask(handOver.leader(), AdminRequest.ChangeMember.Change.LEAD, handOver.node());
    }
  }

  private void join(Action.Join join) throws IOException {
    try {
      checkStillANode();
      databases.join(join.leader().name(), join.id(), membersOf(join.leader()));
    } catch (IOException e) {
      stalls.failed(join.id(), String.valueOf(e.getMessage()));
      throw e;
    }
  }

  /**
   * A node that was removed keeps the catalog in which it was wanted. It hears from no leader, and
   * learns of its removal only from the others' newer list of members.
   */
  private void checkStillANode() throws IOException {
    Members members = first.members();
    if (members.removal().isPresent()) {
      throw new IOException(members.removal().get());
    }
    if (!first.latest().log().status().leader().isEmpty()) {
      return;
    }
    for (PeerStatus other : new PeerStatuses(members, first.config()).ask().values()) {
      long version = Long.parseLong(other.values().getOrDefault("members.version", "0"));
      if (other.belongsTo(members.identity().clusterId()) && version > members.list().version()) {
        throw new IOException("this node may no longer be a member of the cluster");
      }
    }
  }

  private void delete(Action.Delete delete) throws IOException {
    HostedDatabase copy = databases.withId(delete.id()).orElseThrow();
    DatabaseCatalog catalog = first.latest().replica().databases();
    boolean dropped = catalog.isDropped(copy.id());
    boolean wanted =
        catalog
            .withId(copy.id())
            .filter(its -> its.nodes().contains(copy.config().node()))
            .isPresent();
    if (copy.isReturning() && wanted && !dropped) {
      // The group has removed the copy at its own request, and the repair sets it aside.
      return;
    }
    Optional<String> loss =
        dropped || delete.ifJoining() ? Optional.empty() : databases.lossIn(copy);
    if (loss.isPresent()) {
      databases.setAside(copy.id(), loss.get());
      admitted.remove(copy.id());
    } else if (!delete.ifJoining() || isJoining(copy, copy.members().list())) {
      databases.delete(copy.id(), dropped);
      admitted.remove(copy.id());
    }
  }

  private void found(Action.Found found) throws IOException {
    founded.add(found.id());
    String token = found.origin().upload();
    try {
      if (token.isEmpty()) {
        DatabaseEntry.Origin origin = found.origin();
        databases.found(
            found.name(), found.id(), new EmptyDatabase(origin.standardMode(), origin.collation()));
      } else {
        databases.found(found.name(), found.id(), file -> takeUpload(token, file));
      }
    } catch (IOException | RuntimeException | OutOfMemoryError e) {
      String why = String.valueOf(e.getMessage());
      problems.put(found.id(), why.substring(0, Math.min(why.length(), PROBLEM_CHARACTERS_MAX)));
      throw e;
    }
  }

  private void takeUpload(String token, Path target) throws IOException {
    Path upload = first.latest().served().options().copies().resolve(token + ".db");
    if (!Files.exists(upload)) {
      throw new IOException("the uploaded file is missing");
    }
    Files.move(upload, target);
  }

  /** Returns the addresses of a group's members, the leader first. */
  private List<NodeConfig.Member> membersOf(CopyReport leader) {
    return first.members().all().stream()
        .filter(member -> leader.group().members().containsKey(member.id()))
        .sorted(Comparator.comparing(member -> !member.id().equals(leader.node())))
        .toList();
  }

  private void ask(CopyReport leader, AdminRequest.ChangeMember.Change change, String node)
      throws IOException {
    LeaderCall.ask(
        first.config().login().in(leader.name(), leader.id()),
        membersOf(leader).stream()
            .limit(1)
            .map(member -> LeaderCall.address(member.host(), member.clientPort()))
            .toList(),
        ServerMessage.Done.class,
        new AdminRequest.ChangeMember(
            leader.group().clusterId(),
            change,
            new ClusterMember(node, "", 0, 0, ClusterMember.Role.VOTER, ""),
            false),
        ANSWER_MILLIS);
  }
}
