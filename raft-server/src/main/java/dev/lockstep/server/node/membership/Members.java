package dev.lockstep.server.node.membership;

import dev.lockstep.protocol.AdminRequest;
import dev.lockstep.protocol.AdminResponse;
import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.protocol.ClusterMember.Role;
import dev.lockstep.protocol.History;
import dev.lockstep.protocol.Topology;
import dev.lockstep.server.apply.ReplicaListener;
import dev.lockstep.server.log.LogMembers.Address;
import dev.lockstep.server.log.LogOptions;
import dev.lockstep.server.log.LogOptions.Beginning;
import dev.lockstep.server.log.jraft.JRaftLog;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeConfig.Member;
import dev.lockstep.server.node.NodeStartException;
import dev.lockstep.server.node.NodeStartException.Reason;
import dev.lockstep.server.node.admin.AdminClient;
import dev.lockstep.server.node.directory.ClaimMark;
import dev.lockstep.server.node.directory.DataDirectory;
import dev.lockstep.server.node.directory.Identity;
import dev.lockstep.server.node.directory.MembersFile;
import dev.lockstep.server.state.MemberList;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's view of the cluster's members. A new node takes the member list from its
 * configuration. Later it uses the replicated list, which it also saves to disk. The node's own
 * address always comes from its configuration. Thread-safe.
 */
public final class Members implements ReplicaListener {
  private static final Logger LOG = LoggerFactory.getLogger(Members.class);

  /** A short timeout for startup, when the other bootstrapping nodes may not be running yet. */
  private static final int FIRST_ANSWER_MILLIS = 500;

  private static final int ANSWER_MILLIS = 1_000;

  private final NodeConfig config;
  private final DataDirectory directory;
  private final MembersFile file;

  /** The listener for changes to the member list. It is replaced when the node is reopened. */
  private volatile Runnable listener = () -> {};

  /** Keeps a call of the listener for an older list from ending after one for a newer list. */
  private final Object announcing = new Object();

  private final String start = UUID.randomUUID().toString();

  private volatile Settled settled = new Settled(0, 0);

  private volatile MemberList list;

  /** Whether {@link #list} could not be saved to disk. Guarded by this object's lock. */
  private boolean unsaved;

  private final Lineage lineage = new Lineage(() -> list, this::history);

  /** Whether this node has ever appeared in a committed member list. */
  private volatile boolean seen;

  /**
   * The actual client port. It differs from the configured port if that is 0, meaning any free
   * port.
   */
  private volatile int clientPort;

  /** Why this node does not belong to the cluster any more; null while it does. */
  private volatile String removal;

  private Members(NodeConfig config, DataDirectory directory) {
    this.config = config;
    this.directory = directory;
    this.file = new MembersFile(directory.membersOf(config.database()));
    this.clientPort = config.self().clientPort();
  }

  /**
   * Loads the member list from the data directory, or from the configuration on a first start.
   *
   * @throws NodeStartException if the node was removed from its cluster
   */
  public static Members open(NodeConfig config, DataDirectory directory) throws NodeStartException {
    Members members = load(config, directory);
    members.checkNotRemoved();
    return members;
  }

  /** Like {@link #open}, but also for a member that was removed. */
  public static Members load(NodeConfig config, DataDirectory directory) throws NodeStartException {
    Members members = new Members(config, directory);
    try {
      members.read();
    } catch (IOException e) {
      throw new NodeStartException(
          Reason.FAILED, "node " + config.node() + " cannot start: " + e.getMessage(), e);
    }
    return members;
  }

  /** Throws if this member was removed, and the others do not need its vote. May ask them. */
  public void checkNotRemoved() throws NodeStartException {
    if (removal != null && !mayBeNeeded()) {
      throw new NodeStartException(Reason.REMOVED, removal);
    }
  }

  /**
   * Whether this member's removal is complete, so that no majority counts on it. A leaving member
   * gets no more entries, so it asks the others, which blocks.
   */
  public boolean isRemoved() {
    if (removal != null && rowIn(list).isPresent()) {
      for (AdminResponse.Members said : answers(others())) {
        membersChanged(new MemberList(said.clusterId(), said.version(), said.members()));
      }
    }
    return hasLeft();
  }

  private void read() throws IOException, NodeStartException {
    ClaimMark mark = new ClaimMark(config.dataDirectory());
    Optional<ClaimMark.Claim> claim = mark.read();
    if (claim.isPresent() && !identity().joined()) {
      throw new NodeStartException(Reason.FOREIGN_DATA_DIRECTORY, claim.get().reason());
    }
    MembersFile.Content known = file.read();
    boolean begins = false;
    if (identity().alone()) {
      list = new MemberList(identity().clusterId(), 0, List.of(own(Role.VOTER)));
    } else if (known != null && known.list().clusterId().equals(identity().clusterId())) {
      list = known.list();
      seen = known.seen();
      removal = removalBy(list);
      if (list.version() > 0 && file.isIncomplete()) {
        save(list);
      }
    } else {
      begins = true;
      List<ClusterMember> initial = new ArrayList<>();
      for (Member member : config.members()) {
        initial.add(
            member.id().equals(config.node())
                ? own(config.origin().learner() ? Role.LEARNER : Role.VOTER)
                : new ClusterMember(
                    member.id(),
                    member.host(),
                    member.raftPort(),
                    member.clientPort(),
                    Role.VOTER,
                    ""));
      }
      list = new MemberList(identity().clusterId(), 0, initial);
    }
    Optional<String> loss = identity().alone() ? Optional.empty() : loss();
    if (loss.isPresent()) {
      // If this start has just created the data directory, make it empty again, so that it can be
      // reused with --join.
      if (known == null) {
        directory.disown(config.database());
      }
      throw new NodeStartException(Reason.FAILED, loss.get());
    }
    if (begins) {
      file.write(new MembersFile.Content(list, false));
    }
    if (claim.isPresent()) {
      mark.remove();
    }
  }

  /**
   * Checks whether a node that seems to be bootstrapping has in fact lost its data. Such a node has
   * forgotten its acknowledgements and its vote, and must not take part in Raft. Asks each peer,
   * with a half-second timeout, which data directory id (incarnation) the peer has recorded for
   * this node.
   *
   * @return the problem and its remedy; empty unless a member list has another incarnation of this
   *     node, or lacks the node
   */
  Optional<String> loss() {
    MemberList known = list;
    boolean agreed =
        known.version() > 0
            && known.members().stream()
                .anyMatch(member ->
                    member.id().equals(config.node())
                        && member.incarnation().equals(identity().incarnation()));
    if (identity().joined() || agreed || isReplacedIn(known)) {
      return Optional.empty();
    }
    boolean belonged =
        known.version() > 0
            && known.members().stream().anyMatch(member -> member.id().equals(config.node()));
    List<List<ClusterMember>> lists = new ArrayList<>(List.of(known.members()));
    for (AdminResponse.Members answer : answers(config.members())) {
      // Ignore uncommitted lists, and lists from an earlier cluster with the same name and
      // addresses.
      if (answer.version() > 0 && lineage.mayInclude(answer)) {
        lists.add(answer.members());
      }
    }
    for (List<ClusterMember> members : lists) {
      Optional<ClusterMember> own =
          members.stream().filter(member -> member.id().equals(config.node())).findFirst();
      String former = own.map(ClusterMember::incarnation).orElse("");
      if (own.isEmpty() && belonged) {
        // This node was removed from the cluster but has not lost its data, so report nothing. Its
        // peers will tell it about the removal.
        return Optional.empty();
      }
      if (own.isEmpty()) {
        return Optional.of(
            "cluster "
                + config.cluster()
                + " exists, and node "
                + config.node()
                + " is not a member of it: start it with --join");
      }
      if (!former.isEmpty() && !former.equals(identity().incarnation())) {
        return Optional.of(Advice.lostData(identity(), config.dataDirectory()));
      }
    }
    return Optional.empty();
  }

  /**
   * Returns whether this node, which is being removed, may still be needed to elect a leader that
   * completes the removal. If so, the node starts in order to vote, but serves no clients.
   */
  private boolean mayBeNeeded() {
    return rowIn(list).isPresent()
        && answers(others()).stream()
            .allMatch(known ->
                known.leader().isEmpty()
                    && known.members().stream().anyMatch(m -> m.id().equals(config.node())));
  }

  /** Collects the member lists of the peers that respond and belong to this cluster. */
  private List<AdminResponse.Members> answers(List<Member> nodes) {
    List<AdminResponse.Members> answers = new ArrayList<>();
    for (Member other : nodes) {
      if (other.id().equals(config.node())) {
        continue;
      }
      try {
        AdminResponse.Members known = ask(other.host(), other.clientPort(), FIRST_ANSWER_MILLIS);
        if (known.clusterId().equals(identity().clusterId())) {
          answers.add(known);
        }
      } catch (IOException e) {
        LOG.debug("{} did not send the list of members", other.id(), e);
      }
    }
    return answers;
  }

  /** Fetches a node's member list, which may be that of another cluster. */
  AdminResponse.Members ask(String host, int port) throws IOException {
    return ask(host, port, ANSWER_MILLIS);
  }

  private AdminResponse.Members ask(String host, int port, int timeoutMillis) throws IOException {
    try (AdminClient client =
        AdminClient.open(config.login(), host, port, "", timeoutMillis).client()) {
      return client.ask(AdminResponse.Members.class, new AdminRequest.GetMembers());
    }
  }

  public Identity identity() {
    return directory.identity();
  }

  /** Returns the database's history, as far as this node knows it. */
  public History history() {
    return identity().history();
  }

  public Lineage lineage() {
    return lineage;
  }

  /** Describes this node with its current address. */
  ClusterMember own(Role role) {
    Member self = config.self();
    return new ClusterMember(
        self.id(), self.host(), self.raftPort(), clientPort, role, identity().incarnation());
  }

  /**
   * Returns an error message if the list shows that this node was removed or is leaving. Returns
   * null if the node is still a member or never was one.
   */
  private String removalBy(MemberList newest) {
    Optional<ClusterMember> own = rowIn(newest);
    if (own.isPresent() ? own.get().role() != Role.LEAVING : !seen) {
      return null;
    }
    return isReplacedIn(newest)
        ? Advice.replaced(identity(), config.dataDirectory())
        : removalAdvice();
  }

  /** Whether this copy was a member, and a list gives its name and address to another copy. */
  private boolean isReplacedIn(MemberList any) {
    return seen
        && rowIn(any).isEmpty()
        && any.members().stream().anyMatch(row -> hasOwnPlace(row) && row.role() != Role.LEAVING);
  }

  /** Whether a member has this node's name and Raft address, whatever its incarnation. */
  boolean hasOwnPlace(ClusterMember row) {
    return row.id().equals(config.node())
        && MemberPlan.address(row).equals(MemberPlan.address(own(row.role())));
  }

  /**
   * Says that another copy has taken this one's place; empty if none is known to have. Such a copy
   * never counts again, but its node may return as a new member.
   */
  public Optional<String> replacement() {
    return isReplacedIn(list) ? removal() : Optional.empty();
  }

  /** Asks the other members whether another copy has taken this one's place. Blocks. */
  public void askWhetherReplaced() {
    if (seen && replacement().isEmpty()) {
      answers(others()).forEach(this::learnOfReplacement);
    }
  }

  /** Adopts a peer's list if that shows this copy's replacement, and returns whether it does. */
  boolean learnOfReplacement(AdminResponse.Members said) {
    MemberList theirs = new MemberList(said.clusterId(), said.version(), said.members());
    if (isReplacedIn(theirs) && !isFormerSelf(theirs) && lineage.mayInclude(said)) {
      membersChanged(theirs);
    }
    return replacement().isPresent();
  }

  /** Whether the committed list has dropped this copy, so that no majority counts on it. */
  boolean hasLeft() {
    return removal != null && rowIn(list).isEmpty();
  }

  String removalAdvice() {
    return config.databaseId().isEmpty()
        ? Advice.removed(identity())
        : "database " + config.database() + " has moved off node " + config.node();
  }

  Optional<ClusterMember> rowIn(MemberList any) {
    return any.members().stream()
        .filter(member -> identity().is(member.id(), member.incarnation()))
        .findFirst();
  }

  @Override
  public void membersChanged(MemberList changed) {
    changed.history().ifPresent(this::adopt);
    if (update(changed)) {
      synchronized (announcing) {
        listener.run();
      }
    }
  }

  /**
   * Adopts a committed list if it is newer, before a Raft configuration that was made from it
   * enters this member's log.
   *
   * @throws IOException unless the newest known list is on disk
   */
  void store(MemberList committed) throws IOException {
    membersChanged(committed);
    synchronized (this) {
      if (unsaved) {
        file.write(new MembersFile.Content(list, seen));
        unsaved = false;
      }
    }
  }

  /** Copies the history that the log has recorded into the data directory, if it is this one. */
  void adopt(History recorded) {
    try {
      directory.change(own -> own.history().mayBe(recorded) ? own.withHistory(recorded) : own);
    } catch (IOException e) {
      // The next start reads the history from the state again.
      LOG.warn("the history of {} could not be saved to disk", config.database(), e);
    }
  }

  /** Completes a recovered history with the last entry that this node had of its ancestor. */
  void branchedAt(long lastIndex) throws IOException {
    directory.change(
        own -> own.alone() ? own.withHistory(own.history().branchedAt(lastIndex)) : own);
  }

  /**
   * Returns whether {@code changed} lists this node with another data directory's id (incarnation),
   * which means that the node has lost its data. Always false if the current member list already
   * records a directory id for this node.
   */
  private boolean isFormerSelf(MemberList changed) {
    return rowIn(list).filter(member -> member.incarnation().isEmpty()).isPresent()
        && rowIn(changed).isEmpty()
        && changed.members().stream().anyMatch(member -> member.id().equals(config.node()));
  }

  /**
   * Adopts and persists the member list if it is newer and belongs to this cluster. Returns whether
   * the list was adopted.
   */
  private synchronized boolean update(MemberList changed) {
    if (changed.version() <= list.version()
        || !changed.clusterId().equals(identity().clusterId())) {
      return false;
    }
    if (identity().joined() && !seen && rowIn(changed).isEmpty()) {
      // The list comes from a snapshot taken before this node joined, so the node's absence does
      // not mean that it was removed.
      return false;
    }
    if (isFormerSelf(changed)) {
      seen = false;
    }
    removal = removalBy(changed);
    seen |= rowIn(changed).isPresent();
    save(changed);
    list = changed;
    LOG.info(
        "the members of {} are {}",
        config.databaseId().isEmpty() ? config.cluster() : "database " + config.database(),
        changed.members().stream()
            .map(member -> member.id() + "=" + MemberPlan.address(member) + " " + member.role())
            .toList());
    return true;
  }

  private synchronized void save(MemberList changed) {
    try {
      file.write(new MembersFile.Content(changed, seen));
      unsaved = false;
    } catch (IOException e) {
      // The log still has the list, and store() tries again before anything relies on the file.
      unsaved = true;
      LOG.warn("the members of {} could not be saved to disk", config.cluster(), e);
    }
  }

  /** Writes again who this member is, if its data directory was deleted while in use. */
  public synchronized void restoreFiles() throws IOException {
    directory.recreate(config.database(), new MembersFile.Content(list, seen));
  }

  /**
   * Makes this node a newcomer with a new incarnation, which asks the given members to add it in
   * its former role. The copy must be closed, and its folder set aside.
   */
  public synchronized void beginAnew(History history, List<ClusterMember> others)
      throws IOException {
    boolean learner =
        list.members().stream()
            .anyMatch(row -> row.id().equals(config.node()) && row.role() == Role.LEARNER);
    String incarnation = UUID.randomUUID().toString();
    directory.become(
        new Identity(config.cluster(), config.node(), history, incarnation, true, false, true));
    List<ClusterMember> known = new ArrayList<>();
    others.stream()
        .filter(member -> !member.id().equals(config.node()) && member.role() != Role.LEAVING)
        .forEach(member -> known.add(member.born("")));
    known.add(own(learner ? Role.LEARNER : Role.VOTER));
    list = new MemberList(history.clusterId(), 0, known);
    seen = false;
    removal = null;
    file.write(new MembersFile.Content(list, false));
  }

  /**
   * Sets the listener, and calls it at once. Later calls come from the apply thread and must not
   * block.
   */
  public void replaceListener(Runnable newListener) {
    listener = newListener;
    newListener.run();
  }

  /** Records the port on which this node actually accepts clients. */
  public void clientPort(int port) {
    clientPort = port;
  }

  /**
   * Returns a random id chosen at startup. It tells apart two processes that run on copies of the
   * same data directory.
   */
  public String start() {
    return start;
  }

  /** Records, as leader, that the Raft configuration matches this version of the member list. */
  void settle(long term, long version) {
    settled = new Settled(term, version);
  }

  /**
   * Returns whether this node, as leader of the given term, has already verified that the Raft
   * configuration matches the current member list.
   */
  boolean isSettled(long term) {
    return list.version() > 0 && settled.equals(new Settled(term, list.version()));
  }

  private record Settled(long term, long version) {}

  /** Returns the committed member list, or the initial one if there is none yet. */
  public MemberList list() {
    return list;
  }

  /**
   * Returns a message saying that this node was removed from the cluster, or empty if it was not.
   */
  public Optional<String> removal() {
    return Optional.ofNullable(removal);
  }

  /**
   * Returns this node's member entry if it still needs to be published. That is the case if the
   * committed member list lacks this node or has an outdated address for it.
   */
  Optional<ClusterMember> unpublished() {
    Optional<ClusterMember> row = rowIn(list);
    Role role = config.origin().learner() ? Role.LEARNER : Role.VOTER;
    ClusterMember now = own(row.map(ClusterMember::role).orElse(role));
    boolean known =
        list.version() > 0 && row.isPresent() && isAt(row.get(), now.raftPort(), now.clientPort());
    return known ? Optional.empty() : Optional.of(now);
  }

  private boolean isAt(ClusterMember row, int raftPort, int ownClientPort) {
    return row.host().equals(config.self().host())
        && row.raftPort() == raftPort
        && row.clientPort() == ownClientPort;
  }

  /** Whether this node has ever appeared in a committed member list. */
  boolean isKnown() {
    return seen;
  }

  /**
   * Whether this node must stay out of elections. Raft knows members by address, so the older
   * entries that a joining node receives may name it as a voter, and mean a former member.
   */
  public boolean isNewcomer() {
    return identity().newcomer();
  }

  /** Ends this node's time as a newcomer, for good, if the list in its own state includes it. */
  void arriveIfListedIn(MemberList applied) throws IOException {
    if (isNewcomer() && rowIn(applied).isPresent()) {
      directory.change(Identity::arrived);
    }
  }

  /** Returns the member list with this node's current address, which may not be committed yet. */
  List<ClusterMember> withOwnAddress() {
    Member self = self();
    return list.members().stream()
        .map(member ->
            identity().is(member.id(), member.incarnation())
                ? member.at(self.host(), self.raftPort(), self.clientPort())
                : member)
        .toList();
  }

  public List<Member> all() {
    List<Member> all = new ArrayList<>();
    boolean hasSelf = false;
    for (ClusterMember member : list.members()) {
      boolean self = member.id().equals(config.node());
      hasSelf |= self;
      all.add(
          self
              ? self()
              : new Member(member.id(), member.host(), member.raftPort(), member.clientPort()));
    }
    if (!hasSelf) {
      all.add(self());
    }
    return all;
  }

  private Member self() {
    Member self = config.self();
    return new Member(self.id(), self.host(), self.raftPort(), clientPort);
  }

  /** Returns all members except this node. */
  public List<Member> others() {
    return all().stream().filter(member -> !member.id().equals(config.node())).toList();
  }

  public boolean isAlone() {
    return others().isEmpty();
  }

  /** Returns all nodes with their addresses for clients. */
  List<Topology.Member> forClients() {
    return all().stream()
        .map(member -> new Topology.Member(member.id(), member.host(), member.clientPort()))
        .toList();
  }

  /** Returns all members with their Raft addresses. */
  public List<LogOptions.Member> forLog() {
    return all().stream()
        .map(member -> new LogOptions.Member(member.id(), member.host(), member.raftPort()))
        .toList();
  }

  /**
   * Asks the peers for the highest index that this node has acknowledged, to detect a directory
   * restored from an old copy. Blocks for up to a second.
   *
   * @return the index, or 0 if unknown
   */
  public long acknowledgedIndex(PeerStatuses statuses) {
    if (list.version() == 0 || beginning() == Beginning.ALONE) {
      return 0;
    }
    Address self = new Address(config.self().host(), config.self().raftPort());
    return statuses.ask().values().stream()
        .filter(status -> status.belongsTo(identity().clusterId()))
        .mapToLong(status -> JRaftLog.acknowledgedIn(status.values(), self))
        .max()
        .orElse(0);
  }

  /**
   * Returns how this node gets its initial Raft configuration: as the only voter, by being added to
   * a cluster, or by founding a cluster with the other members.
   */
  public Beginning beginning() {
    if (identity().alone() || isSoleAndMoved()) {
      return Beginning.ALONE;
    }
    return identity().joined() ? Beginning.ADDED : Beginning.TOGETHER;
  }

  /**
   * Returns whether this node is the cluster's only member and is now configured with a different
   * Raft address than the member list records.
   */
  private boolean isSoleAndMoved() {
    Optional<ClusterMember> row = rowIn(list);
    return list.members().size() == 1
        && row.isPresent()
        && (seen || !identity().joined())
        && !(row.get().host().equals(config.self().host())
            && row.get().raftPort() == config.self().raftPort());
  }

  /**
   * Clears the data directory's flag that makes this node start as a one-node cluster after a loss
   * of quorum. Call once the Raft log has recorded the one-node configuration.
   */
  void settleAlone() throws IOException {
    if (identity().alone()) {
      directory.change(Identity::settled);
    }
  }
}
