package dev.lockstep.server.log.jraft;

import static org.awaitility.Awaitility.await;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.NodeManager;
import com.alipay.sofa.jraft.util.Describer;
import dev.lockstep.server.FreePorts;
import dev.lockstep.server.disk.TransferThrottle;
import dev.lockstep.server.log.LogOptions;
import dev.lockstep.server.log.SnapshotRules;
import dev.lockstep.server.log.jraft.transport.PeerAccess;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.awaitility.core.ConditionTimeoutException;

/** Members of one log in this JVM, on loopback ports. */
public final class LogCluster implements AutoCloseable {
  public static final Duration PATIENCE = Duration.ofMinutes(5);

  /** The members that stay out of elections. */
  final Set<String> abstaining = ConcurrentHashMap.newKeySet();

  private final Path root;
  private final List<LogOptions.Member> members = new ArrayList<>();
  private final Map<String, Running> running = new HashMap<>();
  private final Map<String, Integer> electionTimeouts = new HashMap<>();
  private final Map<String, SlowLink> links = new HashMap<>();
  private final Map<String, Long> acknowledged = new HashMap<>();
  private int proposalsMax = LogOptions.DEFAULT_PROPOSALS_MAX;
  private SnapshotRules snapshots = SnapshotRules.DEFAULT.withLogBytes(0);

  public LogCluster(Path root, int size) throws IOException {
    this.root = root;
    for (int port : FreePorts.find(size)) {
      members.add(new LogOptions.Member("n" + members.size(), "127.0.0.1", port));
    }
  }

  /** A member that runs. */
  public record Running(String id, JRaftLog log, ListMachine machine) {
    boolean leads() {
      return log.status().leads();
    }

    WaitingProposal propose(String command) {
      WaitingProposal proposal = new WaitingProposal(command);
      log.propose(log.status().term(), proposal);
      return proposal;
    }
  }

  LogCluster proposalsMax(int count) {
    proposalsMax = count;
    return this;
  }

  LogCluster electionTimeout(String id, int millis) {
    electionTimeouts.put(id, millis);
    return this;
  }

  /** Says up to where the others know a member to have had the log. */
  LogCluster acknowledged(String id, long index) {
    acknowledged.put(id, index);
    return this;
  }

  /** Has all that members send each other go over one network of this speed. */
  LogCluster networkBytesPerSecond(long bytes) throws IOException {
    TransferThrottle network = new TransferThrottle(bytes);
    for (LogOptions.Member member : members) {
      links.put(member.id(), new SlowLink(member.port(), FreePorts.find(1).get(0), network));
    }
    return this;
  }

  LogCluster snapshotEntries(long count) {
    snapshots = snapshots.withEntries(count);
    return this;
  }

  LogCluster snapshotBytesPerSecond(long bytes) {
    snapshots = snapshots.withBytesPerSecond(bytes);
    return this;
  }

  LogCluster snapshotLogBytes(long bytes) {
    snapshots = snapshots.withLogBytes(bytes);
    return this;
  }

  public LogCluster startAll() throws IOException {
    for (LogOptions.Member member : members) {
      start(member.id());
    }
    return this;
  }

  public LogOptions options(String id) {
    return new LogOptions(
            "shop",
            id,
            members,
            directory(id),
            electionTimeouts.getOrDefault(id, LogOptions.DEFAULT_ELECTION_TIMEOUT_MILLIS),
            snapshots,
            proposalsMax)
        .withElectionGuards(acknowledged.getOrDefault(id, 0L), () -> abstaining.contains(id));
  }

  LogOptions.Member member(String id) {
    return members.stream().filter(member -> member.id().equals(id)).findFirst().orElseThrow();
  }

  Path directory(String id) {
    return root.resolve(id);
  }

  Running start(String id) throws IOException {
    return start(id, new ListMachine());
  }

  Running start(String id, ListMachine machine) throws IOException {
    SlowLink link = links.get(id);
    PeerAccess access =
        link == null ? PeerAccess.OPEN : PeerAccess.OPEN.listeningAt(link.destination());
    Running member = new Running(id, JRaftLog.open(options(id), machine, access), machine);
    running.put(id, member);
    return member;
  }

  /** Ends a member without a word to the others. */
  void kill(Running member) {
    running.remove(member.id());
    member.log().abandon();
  }

  void stop(Running member) {
    running.remove(member.id());
    member.log().close();
  }

  List<Running> running() {
    return List.copyOf(running.values());
  }

  /** Waits for a member that leads. */
  public Running leader() {
    await().atMost(PATIENCE).until(() -> leading().isPresent());
    return leading().orElseThrow();
  }

  /** Waits for a leader, and gives one that follows it. */
  Running follower() {
    String leader = leader().id();
    Running follower =
        running.values().stream().filter(m -> !m.id().equals(leader)).findFirst().orElseThrow();
    await().atMost(PATIENCE).until(() -> follower.log().status().leader().equals(leader));
    return follower;
  }

  private Optional<Running> leading() {
    return running.values().stream().filter(Running::leads).findFirst();
  }

  /** Proposes commands, one after another, and waits until the last is applied on the leader. */
  List<WaitingProposal> write(String prefix, int count) {
    Running leader = leader();
    List<WaitingProposal> written = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      written.add(leader.propose(prefix + i));
    }
    written.forEach(WaitingProposal::index);
    return written;
  }

  void awaitSameState() {
    List<String> expected = leader().machine().commands();
    try {
      await()
          .atMost(PATIENCE)
          .until(() ->
              running.values().stream().allMatch(m -> m.machine().commands().equals(expected)));
    } catch (ConditionTimeoutException e) {
      throw new AssertionError("not " + expected + " everywhere, but" + described(), e);
    }
  }

  /** How the members stand, and how the leader's engine sees the others. */
  private String described() {
    StringWriter out = new StringWriter();
    PrintWriter lines = new PrintWriter(out);
    for (Running member : running.values()) {
      lines.println();
      lines.println(member.id() + " has " + member.machine().commands());
      lines.println(member.log().status());
    }
    for (Node node : NodeManager.getInstance().getAllNodes()) {
      node.describe(new Describer.DefaultPrinter(lines));
    }
    return out.toString();
  }

  @Override
  public void close() {
    // Not one after another: each leader would hand over to the next.
    running.values().forEach(member -> member.log().close(false));
    links.values().forEach(SlowLink::close);
  }
}
