package dev.lockstep.server.node.repair;

import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.SessionId;
import dev.lockstep.protocol.SessionRequest;
import dev.lockstep.protocol.StateRequest;
import dev.lockstep.protocol.Topology;
import dev.lockstep.server.disk.DiskFullException;
import dev.lockstep.server.disk.TransferThrottle;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeConfig.Member;
import dev.lockstep.server.node.admin.AdminClient;
import dev.lockstep.server.node.admin.ContentVerification;
import dev.lockstep.server.node.admin.StateDownload;
import dev.lockstep.server.node.directory.RebuildMark;
import dev.lockstep.server.node.membership.Members;
import dev.lockstep.server.node.membership.Readmission;
import dev.lockstep.server.state.AppliedState;
import dev.lockstep.server.state.StateOptions;
import dev.lockstep.server.state.snapshot.StateCopy;
import dev.lockstep.server.state.snapshot.StateQuarantine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Downloads a copy of another node's database. Used by one thread, except for {@link #progress} and
 * {@link #close}, which any thread may call.
 */
public final class StateReceiver implements Rebuild.Source {
  private static final Logger LOG = LoggerFactory.getLogger(StateReceiver.class);
  private static final int ANSWER_MILLIS = 30_000;
  private static final int STATUS_MILLIS = 2_000;

  private final NodeConfig config;
  private final Members members;
  private final Supplier<List<Topology.Member>> nodes;
  private final Path directory;
  private final StateOptions options;
  private final RebuildSpaceCheck room;
  private final StateOrigin origin;

  /**
   * The two members of different origins that agreed in this rebuild's last comparison, or none.
   */
  private List<Member> confirmed = List.of();

  /** Limits the download rate, to leave disk and network bandwidth for clients. */
  private final TransferThrottle throttle;

  private final SecureRandom random = new SecureRandom();
  private final Donors<Member> donors = new Donors<>(System::nanoTime);
  private volatile String progress = "";

  /** The connections in use; guarded by this object, as is {@link #closed}. */
  private final List<AdminClient> current = new ArrayList<>();

  private boolean closed;

  /**
   * Creates a receiver without starting a download.
   *
   * @param nodes the cluster's nodes
   * @param directory a directory used only for the download
   * @param log the node's log directory
   */
  public StateReceiver(
      NodeConfig config,
      Members members,
      Supplier<List<Topology.Member>> nodes,
      TransferThrottle rate,
      Path directory,
      Path log,
      StateOptions options,
      StateQuarantine condemned,
      RebuildMark mark,
      StateOrigin origin) {
    this.origin = origin;
    this.config = config;
    this.members = members;
    this.nodes = nodes;
    this.directory = directory;
    this.options = options;
    this.room = new RebuildSpaceCheck(directory, log, options.directory(), condemned, mark);
    this.throttle = new TransferThrottle(config.snapshots().bytesPerSecond());
    throttle.shareRate(rate);
  }

  @Override
  public String progress() {
    return progress;
  }

  /**
   * Downloads an up-to-date copy of the database from another node. First makes the leader append a
   * log entry, which the copy must include. This ensures that the copy is newer than this node's
   * database and snapshot.
   */
  @Override
  public StateCopy receive() throws IOException, SQLException {
    try {
      // A copy without a state applies nothing, so its own list lacks the members added since.
      Readmission group = Readmission.ask(config, members, nodes.get());
      Member leader =
          group.others().stream()
              .filter(member -> member.id().equals(group.known().leader()))
              .findFirst()
              .orElseThrow(() -> new IOException("no other node leads"));
      long index = addEntryAt(leader);
      IOException failure = null;
      for (Member member : donors(group.others(), leader)) {
        try {
          return receiveFrom(member, index);
        } catch (DiskFullException e) {
          // The local disk is full, so another source would not help.
          throw e;
        } catch (IOException e) {
          LOG.warn("copying the state of {} failed: {}", member.id(), e.getMessage());
          if (failure != null) {
            e.addSuppressed(failure);
          }
          failure = e;
        }
      }
      throw failure == null ? new IOException("there is no other node") : failure;
    } finally {
      progress = "";
    }
  }

  /**
   * Makes the leader append to the Raft log, by opening and closing a client session there. Returns
   * the new log index, which the downloaded database copy must have reached.
   */
  private long addEntryAt(Member leader) throws IOException {
    try (AdminClient client = open(leader).client()) {
      SessionId session = new SessionId(random.nextLong(), random.nextLong() | 1);
      client.ask(ServerMessage.Done.class, new SessionRequest.OpenSession(session));
      return client
          .ask(ServerMessage.Done.class, new SessionRequest.CloseSession(session))
          .appliedIndex();
    } finally {
      forgetConnections();
    }
  }

  /** Lists the nodes to download from. Confirmed followers come first, to spare the leader. */
  private List<Member> donors(List<Member> others, Member leader) throws IOException {
    List<Member> candidates = new ArrayList<>(others);
    candidates.removeIf(this::isRebuilding);
    candidates.sort(Comparator.comparing(leader::equals));
    return donors.among(candidates, (one, other) -> areAlike(one, other, leader));
  }

  /** Whether a member answers that it has no database to offer. */
  private boolean isRebuilding(Member member) {
    try (AdminClient client =
        AdminClient.open(config.login(), member.host(), member.clientPort(), "", STATUS_MILLIS)
            .client()) {
      return !client.status().getOrDefault("rebuild", "").isEmpty();
    } catch (IOException e) {
      return false;
    }
  }

  private boolean areAlike(Member one, Member other, Member leader) throws IOException {
    progress = "comparing the states of " + one.id() + " and " + other.id();
    confirmed = List.of();
    try (AdminClient first = open(one).client();
        AdminClient second = open(other).client();
        AdminClient leading = open(leader).client()) {
      long index =
          leading.ask(ServerMessage.Done.class, new StateRequest.FixState()).appliedIndex();
      boolean independent =
          !StateOrigin.of(one.id(), first.status())
              .equals(StateOrigin.of(other.id(), second.status()));
      boolean same =
          new ContentVerification(Map.of(one.id(), first, other.id(), second), index).run().same();
      confirmed = same && independent ? List.of(one, other) : List.of();
      return same;
    } finally {
      forgetConnections();
    }
  }

  private StateCopy receiveFrom(Member member, long indexMin) throws IOException, SQLException {
    deleteDownload();
    Files.createDirectories(directory);
    progress = "waiting for a copy of the state of " + member.id();
    try (AdminClient client = open(member).client()) {
      if (confirmed.contains(member)) {
        origin.confirm();
      } else {
        origin.copiedFrom(StateOrigin.of(member.id(), client.status()));
      }
      AppliedState state =
          new StateDownload(client, member.id(), throttle, progressOf(member))
              .run(StateCopy.fileIn(directory), indexMin);
      progress = "checking the state of " + member.id();
      return StateCopy.received(directory, options, state);
    } finally {
      forgetConnections();
    }
  }

  private StateDownload.Progress progressOf(Member member) {
    return new StateDownload.Progress() {
      @Override
      public void begins(long totalBytes) throws IOException {
        room.require(totalBytes);
      }

      @Override
      public void received(long bytes, long totalBytes) {
        progress = "received " + bytes + " of " + totalBytes + " bytes from " + member.id();
      }
    };
  }

  private AdminClient.Opened open(Member member) throws IOException {
    AdminClient.Opened opened =
        AdminClient.open(
            config.login(), member.host(), member.clientPort(), config.database(), ANSWER_MILLIS);
    use(opened.client());
    return opened;
  }

  private void use(AdminClient client) throws IOException {
    boolean unwanted;
    synchronized (this) {
      current.add(client);
      unwanted = closed;
    }
    if (unwanted) {
      client.close();
      throw new IOException("the node stops");
    }
  }

  private synchronized void forgetConnections() {
    current.clear();
  }

  @Override
  public void discard() {
    donors.forget();
    confirmed = List.of();
    deleteDownload();
  }

  private void deleteDownload() {
    try {
      StateCopy.remove(directory);
    } catch (IOException e) {
      LOG.warn("{} was not removed", directory, e);
    }
  }

  /** Aborts the current download, and prevents further ones. */
  @Override
  public void close() {
    List<AdminClient> open;
    synchronized (this) {
      closed = true;
      open = List.copyOf(current);
      throttle.end();
    }
    for (AdminClient client : open) {
      try {
        client.close();
      } catch (IOException e) {
        LOG.debug("a connection did not close", e);
      }
    }
  }
}
