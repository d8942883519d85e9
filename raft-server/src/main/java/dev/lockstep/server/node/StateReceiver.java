package dev.lockstep.server.node;

import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.log.TransferPace;
import dev.lockstep.server.node.NodeConfig.Member;
import dev.lockstep.server.state.AppliedState;
import dev.lockstep.server.state.CondemnedStates;
import dev.lockstep.server.state.NoRoomException;
import dev.lockstep.server.state.StateCopy;
import dev.lockstep.server.state.StateOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches the state of another node. Used by one thread, except {@link #progress} and {@link
 * #close}.
 */
final class StateReceiver implements Rebuild.Source {
  private static final Logger LOG = LoggerFactory.getLogger(StateReceiver.class);
  private static final int ANSWER_MILLIS = 30_000;

  private final NodeConfig config;
  private final Members members;
  private final Path directory;
  private final StateOptions options;
  private final StateRoom room;

  /** Leaves disk and network to the clients. */
  private final TransferPace pace;

  private final SecureRandom random = new SecureRandom();
  private volatile String progress = "";

  /** The connection in use; guarded by this object, as is {@link #closed}. */
  private PeerClient current;

  private boolean closed;

  /**
   * @param directory where the state is collected; nothing else is in it
   * @param log where the node keeps its log
   */
  StateReceiver(
      NodeConfig config,
      Members members,
      Path directory,
      Path log,
      StateOptions options,
      CondemnedStates condemned) {
    this.config = config;
    this.members = members;
    this.directory = directory;
    this.options = options;
    this.room = new StateRoom(directory, log, options.directory(), condemned);
    this.pace = new TransferPace(config.snapshots().bytesPerSecond());
  }

  @Override
  public String progress() {
    return progress;
  }

  /**
   * Fetches a state that is newer than everything this node has applied, or has a snapshot of: an
   * entry is added to the log for that.
   */
  @Override
  public StateCopy receive() throws IOException, SQLException {
    try {
      Entry entry = addEntry();
      IOException failure = null;
      for (Member member : sources(entry.leader())) {
        try {
          return receiveFrom(member, entry.index());
        } catch (NoRoomException e) {
          // Of this node itself: the others' states are no smaller.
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

  private record Entry(String leader, long index) {}

  /** Adds an entry to the log: a session that is opened and closed. */
  private Entry addEntry() throws IOException {
    IOException failure = null;
    for (Member member : others()) {
      try {
        String leader = leaderBy(member);
        for (Member candidate : others()) {
          if (candidate.id().equals(leader)) {
            return new Entry(leader, addEntryAt(candidate));
          }
        }
        failure = new IOException("no other node leads");
      } catch (IOException e) {
        failure = e;
      }
    }
    throw failure == null ? new IOException("there is no other node") : failure;
  }

  private String leaderBy(Member member) throws IOException {
    PeerClient.Opened opened = open(member);
    try (PeerClient client = opened.client()) {
      return opened.welcome().topology().leader();
    } finally {
      use(null);
    }
  }

  private long addEntryAt(Member leader) throws IOException {
    try (PeerClient client = open(leader).client()) {
      SessionId session = new SessionId(random.nextLong(), random.nextLong() | 1);
      client.ask(ServerMessage.Done.class, new ClientMessage.OpenSession(session));
      return client
          .ask(ServerMessage.Done.class, new ClientMessage.CloseSession(session))
          .appliedIndex();
    } finally {
      use(null);
    }
  }

  /** The followers first: the leader has enough to do. */
  private List<Member> sources(String leader) {
    List<Member> sources = new ArrayList<>(others());
    sources.sort((a, b) -> Boolean.compare(a.id().equals(leader), b.id().equals(leader)));
    return sources;
  }

  private List<Member> others() {
    return members.others();
  }

  private StateCopy receiveFrom(Member member, long indexMin) throws IOException, SQLException {
    discard();
    Files.createDirectories(directory);
    progress = "waiting for a copy of the state of " + member.id();
    try (PeerClient client = open(member).client()) {
      AppliedState state =
          new StateDownload(client, member.id(), pace, progressOf(member))
              .run(StateCopy.fileIn(directory), indexMin);
      progress = "checking the state of " + member.id();
      return StateCopy.received(directory, options, state);
    } finally {
      use(null);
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

  private PeerClient.Opened open(Member member) throws IOException {
    PeerClient.Opened opened =
        PeerClient.open(
            config.security().login(),
            member.host(),
            member.clientPort(),
            config.database(),
            ANSWER_MILLIS);
    use(opened.client());
    return opened;
  }

  private void use(PeerClient client) throws IOException {
    boolean unwanted;
    synchronized (this) {
      current = client;
      unwanted = closed && client != null;
    }
    if (unwanted) {
      client.close();
      throw new IOException("the node stops");
    }
  }

  /** Removes what was received. */
  @Override
  public void discard() {
    try {
      StateCopy.remove(directory);
    } catch (IOException e) {
      LOG.warn("{} was not removed", directory, e);
    }
  }

  /** Ends what is going on; nothing is received any more. */
  @Override
  public void close() {
    PeerClient open;
    synchronized (this) {
      closed = true;
      open = current;
      pace.end();
    }
    if (open != null) {
      try {
        open.close();
      } catch (IOException e) {
        LOG.debug("a connection did not close", e);
      }
    }
  }
}
