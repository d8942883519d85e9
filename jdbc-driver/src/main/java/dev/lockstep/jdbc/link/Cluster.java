package dev.lockstep.jdbc.link;

import dev.lockstep.jdbc.error.DriverLog;
import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.protocol.History;
import dev.lockstep.protocol.ServerMessage.Welcome;
import dev.lockstep.protocol.Topology;
import dev.lockstep.protocol.Topology.Member;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The state shared by all connections to one history of a database: the members, the leader, and
 * the backoff of unreachable nodes. Thread-safe, and performs no I/O.
 */
public final class Cluster {
  private static final long BACK_OFF_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(100);
  private static final long BACK_OFF_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);

  /**
   * How long the driver avoids the last known leader after that node was unreachable or said that
   * it is not the leader.
   */
  private static final long SUSPICION_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private final List<NodeAddress> seeds;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();

  /** Held by the thread that searches for the leader. Other threads wait for its result. */
  private final ReentrantLock search = new ReentrantLock();

  private Topology topology = Topology.UNKNOWN;
  private volatile String clusterId = "";
  private final HistoryChoice history;

  /** Why the history serves no more; null while it does. */
  private volatile String end;

  /** Counts topology changes, so that waiting threads can detect them. */
  private long topologyVersion;

  /**
   * Maps each node id to the address at which this client reached the node. The address that a node
   * advertises may be unreachable from this client.
   */
  private final Map<String, NodeAddress> reachedAt = new HashMap<>();

  private final Map<NodeAddress, BackOff> backOffs = new HashMap<>();
  private NodeAddress suspect;
  private long suspectUntil;

  /** The highest log index seen in a response to any connection. */
  private final AtomicLong appliedIndex = new AtomicLong();

  /**
   * For each local replica in this process, the Raft log index that it must have reached before it
   * may answer a query. See {@code ReplicaReads}.
   */
  private final List<AtomicLong> replicaFloors = new CopyOnWriteArrayList<>();

  /** Whether the last node contacted required TLS, so that the plaintext attempt can be skipped. */
  private volatile boolean speaksTls;

  private record BackOff(long nanos, long until) {}

  public Cluster(List<NodeAddress> seeds) {
    this(seeds, new UrlMemory());
  }

  Cluster(List<NodeAddress> seeds, UrlMemory memory) {
    this.seeds = List.copyOf(seeds);
    this.history = new HistoryChoice(memory);
  }

  /** Returns the identity that the nodes have stated, or "" before that. */
  String id() {
    return clusterId;
  }

  /** Returns the history to which the connections belong; null before the first greeting. */
  public History history() {
    lock.lock();
    try {
      return history.chosen();
    } finally {
      lock.unlock();
    }
  }

  /** Records that a node has declared the history to be dropped or replaced. */
  void dropped(String why) {
    lock.lock();
    try {
      history.retire();
      end(why);
    } finally {
      lock.unlock();
    }
  }

  private void end(String why) {
    if (end == null) {
      end = why;
      wakeWaiters();
    }
  }

  private void wakeWaiters() {
    topologyVersion++;
    changed.signalAll();
  }

  /**
   * Whether the database was dropped, or another history has taken its place. Whatever has the name
   * now needs a new instance.
   */
  public boolean isDropped() {
    return end != null;
  }

  /** Throws 57P01 with the cause if the database {@link #isDropped}. */
  void checkNotDropped() throws SQLException {
    if (end != null) {
      throw DriverSqlState.ADMIN_SHUTDOWN.exception(end);
    }
  }

  boolean speaksTls() {
    return speaksTls;
  }

  void speaksTls(boolean speaks) {
    speaksTls = speaks;
  }

  ReentrantLock search() {
    return search;
  }

  /**
   * Updates the known leader and member list from a node's report. Ignores a leader from an older
   * Raft term, and a member list with an older version.
   */
  public void observe(Topology observed) {
    lock.lock();
    try {
      // Merge the leader and the member list separately. A follower may know the current leader but
      // have an outdated member list, or the reverse.
      boolean newerLeader =
          observed.term() > topology.term()
              || observed.term() == topology.term() && topology.leader().isEmpty();
      boolean newerMembers =
          !observed.members().isEmpty()
              && (topology.members().isEmpty() || observed.version() > topology.version());
      Topology leading = newerLeader ? observed : topology;
      Topology listing = newerMembers ? observed : topology;
      Topology merged =
          new Topology(leading.term(), leading.leader(), listing.version(), listing.members());
      if (!merged.equals(topology)) {
        forgetMoved(merged.members());
        topology = merged;
        suspect = null;
        wakeWaiters();
        DriverLog.fine("leader is %s in term %s", merged.leader(), merged.term());
      }
    } finally {
      lock.unlock();
    }
  }

  /** Forgets the cached addresses of members that have moved or left. */
  private void forgetMoved(List<Member> members) {
    for (Member former : topology.members()) {
      if (!members.contains(former)) {
        reachedAt.remove(former.nodeId());
      }
    }
  }

  /**
   * Records a successful handshake with a node.
   *
   * @throws IOException if the node has another history
   */
  void greeted(NodeAddress address, Welcome welcome) throws IOException {
    lock.lock();
    try {
      checkHistory(address, welcome);
      // Accept the node's topology only after checking its history. A higher Raft term from
      // another cluster would make our own leader look outdated.
      observe(welcome.topology());
      backOffs.remove(address);
      reachedAt.put(welcome.nodeId(), address);
    } finally {
      lock.unlock();
    }
  }

  private void checkHistory(NodeAddress address, Welcome welcome) throws IOException {
    String has = address + " has history " + Link.historyOf(welcome).name();
    switch (history.greeted(address, welcome)) {
      case SAME -> {}
      case CHOSEN -> {
        if (!clusterId.isEmpty()) {
          topology = Topology.UNKNOWN;
          reachedAt.clear();
        }
        clusterId = welcome.clusterId();
      }
      case RETIRED -> throw new IOException(has + ", which has been replaced");
      case SUCCESSOR -> {
        end(
            "the database was recovered or restored, and may lack the latest writes; open a new"
                + " connection");
        throw new IOException(has + ", which replaces " + history.chosen().name());
      }
      case STRANGER -> {
        if (history.isGoneFrom(addresses())) {
          end("the nodes have other data than before; open a new connection");
        }
        throw new IOException(
            clusterId.equals(welcome.clusterId())
                ? has + ", not " + history.chosen().name()
                : address + " belongs to cluster " + welcome.clusterId() + ", not to " + clusterId);
      }
    }
  }

  /** Records that an attempt to connect has ended without a greeting. */
  void notGreeted(NodeAddress address) {
    lock.lock();
    try {
      history.silent(address);
    } finally {
      lock.unlock();
    }
  }

  /** Records that a search has heard all nodes that answer. */
  void heardAll() {
    lock.lock();
    try {
      history.heardAll();
    } finally {
      lock.unlock();
    }
  }

  /** Whether all nodes should be heard before a link is used, as two histories may be serving. */
  boolean isDoubtful() {
    lock.lock();
    try {
      return history.isDoubtful();
    } finally {
      lock.unlock();
    }
  }

  /**
   * Binds this object to the history of a node that a connection is about to use.
   *
   * @return false if another history has been chosen since that node's greeting
   * @throws SQLException if the database was dropped, or two unrelated histories are serving
   */
  boolean use(NodeAddress address, Welcome welcome) throws SQLException {
    lock.lock();
    try {
      checkNotDropped();
      Optional<String> conflict = history.conflict(address);
      if (conflict.isPresent()) {
        throw DriverSqlState.CONNECTION_NOT_ESTABLISHED.exception(conflict.get());
      }
      if (history.isDoubtful()) {
        // Other connections wait for this search.
        wakeWaiters();
      }
      return history.use(Link.historyOf(welcome));
    } finally {
      lock.unlock();
    }
  }

  /** Records that a node was unreachable, and backs off from it exponentially. */
  void unreachable(NodeAddress address) {
    lock.lock();
    try {
      BackOff former = backOffs.get(address);
      long nanos =
          former == null ? BACK_OFF_NANOS_MIN : Math.min(BACK_OFF_NANOS_MAX, former.nanos() * 2);
      backOffs.put(address, new BackOff(nanos, System.nanoTime() + nanos));
    } finally {
      lock.unlock();
    }
  }

  /**
   * Records that a node was unreachable or said that it is not the leader. If the node is the last
   * known leader, the driver briefly stops treating it as the leader.
   */
  public void notLeading(NodeAddress address) {
    lock.lock();
    try {
      if (address.equals(leaderAddress().orElse(null))) {
        suspect = address;
        suspectUntil = System.nanoTime() + SUSPICION_NANOS;
      }
    } finally {
      lock.unlock();
    }
  }

  /** Returns the presumed leader's address, or empty if a search is needed. */
  public Optional<NodeAddress> leader() {
    lock.lock();
    try {
      return leaderAddress()
          .filter(address ->
              !(address.equals(suspect) && suspectUntil - System.nanoTime() > 0)
                  && !isBackingOff(address));
    } finally {
      lock.unlock();
    }
  }

  /**
   * Returns whether a node's report about the leader ({@code said}) is outdated. It is outdated if
   * the driver already knows of a later Raft term.
   */
  boolean isDeposed(Topology said) {
    lock.lock();
    try {
      return said.term() < topology.term();
    } finally {
      lock.unlock();
    }
  }

  private Optional<NodeAddress> leaderAddress() {
    return topology.leadingMember().map(this::addressOf);
  }

  private NodeAddress addressOf(Member member) {
    NodeAddress reached = reachedAt.get(member.nodeId());
    return reached != null ? reached : new NodeAddress(member.host(), member.port());
  }

  /**
   * Returns the nodes to contact when searching for the leader. Omits nodes that were recently
   * unreachable, unless that would leave none.
   */
  List<NodeAddress> candidates() {
    lock.lock();
    try {
      Set<NodeAddress> all = addresses();
      // Only asking a rival again shows that it has stopped.
      List<NodeAddress> rivals = history.rivals();
      all.addAll(rivals);
      List<NodeAddress> rested =
          all.stream()
              .filter(address -> rivals.contains(address) || !isBackingOff(address))
              .toList();
      return rested.isEmpty() ? new ArrayList<>(all) : new ArrayList<>(rested);
    } finally {
      lock.unlock();
    }
  }

  /** Returns all nodes that are known, also those that were recently unreachable. */
  List<NodeAddress> allNodes() {
    lock.lock();
    try {
      return new ArrayList<>(addresses());
    } finally {
      lock.unlock();
    }
  }

  private Set<NodeAddress> addresses() {
    Set<NodeAddress> all = new LinkedHashSet<>();
    topology.members().forEach(member -> all.add(addressOf(member)));
    all.addAll(seeds);
    return all;
  }

  /** Returns the followers' addresses, except for followers that were recently unreachable. */
  List<NodeAddress> followers() {
    lock.lock();
    try {
      List<NodeAddress> followers = new ArrayList<>();
      for (Member member : topology.members()) {
        NodeAddress address = addressOf(member);
        if (!member.nodeId().equals(topology.leader()) && !isBackingOff(address)) {
          followers.add(address);
        }
      }
      return followers;
    } finally {
      lock.unlock();
    }
  }

  private boolean isBackingOff(NodeAddress address) {
    BackOff backOff = backOffs.get(address);
    return backOff != null && backOff.until() - System.nanoTime() > 0;
  }

  /**
   * Records that a connection has seen data as of this Raft log index. The local replicas in this
   * process must then reach the index before they answer queries. Each replica's required index is
   * called its floor.
   *
   * @param ownFloor the floor of the calling connection's own replica, or null. This floor is left
   *     unchanged, because the connection updates it separately
   */
  @SuppressWarnings("ReferenceEquality")
  public void applied(long index, AtomicLong ownFloor) {
    raise(appliedIndex, index);
    for (AtomicLong floor : replicaFloors) {
      if (floor != ownFloor) {
        raise(floor, index);
      }
    }
  }

  public static void raise(AtomicLong highest, long index) {
    if (index > highest.get()) {
      highest.accumulateAndGet(index, Math::max);
    }
  }

  /**
   * Creates and registers the floor of a new local replica. The floor is the Raft log index that
   * the replica must reach before it may answer queries. It starts at the highest index that any
   * connection has seen.
   */
  public AtomicLong addReplicaFloor() {
    AtomicLong floor = new AtomicLong();
    replicaFloors.add(floor);
    raise(floor, appliedIndex.get());
    return floor;
  }

  public void removeReplicaFloor(AtomicLong floor) {
    replicaFloors.remove(floor);
  }

  /** Returns the highest log index that any connection has seen. */
  public long appliedIndex() {
    return appliedIndex.get();
  }

  /** Waits until the topology changes or the timeout elapses. */
  public void awaitTopologyChange(long nanos) throws InterruptedException {
    lock.lockInterruptibly();
    try {
      long known = topologyVersion;
      long left = nanos;
      while (topologyVersion == known && left > 0) {
        left = changed.awaitNanos(left);
      }
    } finally {
      lock.unlock();
    }
  }
}
