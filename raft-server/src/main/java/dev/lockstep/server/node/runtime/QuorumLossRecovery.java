package dev.lockstep.server.node.runtime;

import dev.lockstep.protocol.AdminRequest;
import dev.lockstep.protocol.AdminResponse;
import dev.lockstep.server.apply.Replica;
import dev.lockstep.server.log.ReplicatedLog;
import dev.lockstep.server.log.entries.LastEntry;
import dev.lockstep.server.log.jraft.storage.StoppedLogEnd;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeConfig.Member;
import dev.lockstep.server.node.NodeStartException;
import dev.lockstep.server.node.NodeStartException.Reason;
import dev.lockstep.server.node.PeerLogin;
import dev.lockstep.server.node.admin.AdminClient;
import dev.lockstep.server.node.directory.DataDirectory;
import dev.lockstep.server.node.directory.DatabaseDirectories;
import dev.lockstep.server.node.directory.RebuildMark;
import dev.lockstep.server.node.membership.KnownCluster;
import dev.lockstep.server.state.ApplyingMark;
import dev.lockstep.server.state.SkippedEntries;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.stored.DatabaseEntry;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns a surviving node into a one-node cluster after the permanent loss of a majority. Commits
 * stored only on the lost members are gone, so an operator must request this.
 */
public final class QuorumLossRecovery {
  private static final Logger LOG = LoggerFactory.getLogger(QuorumLossRecovery.class);
  private static final int ANSWER_MILLIS = 2_000;

  private QuorumLossRecovery() {}

  /**
   * The state of a stopped node.
   *
   * @param node the node's id
   * @param appliedIndex the last log index applied to the database; the log may have later entries
   * @param unfinishedIndex the index of the entry that was being applied when the process ended; 0
   *     if none
   * @param further the additional databases that its catalog lists
   */
  public record Survivor(
      String node,
      String cluster,
      long appliedIndex,
      long appliedTerm,
      long unfinishedIndex,
      List<DatabaseEntry> further) {}

  /**
   * Reads the state of a stopped node.
   *
   * @throws NodeStartException if the directory does not belong to a stopped node
   */
  public static Survivor inspect(Path data) throws NodeStartException {
    NodeConfig config = stored(data);
    try (DataDirectory directory = DataDirectory.openStopped(data, config.database());
        Replica replica = Replica.open(ComponentOptions.state(config, directory))) {
      return new Survivor(
          config.node(),
          config.cluster(),
          replica.applied().index(),
          replica.applied().term(),
          ApplyingMark.read(directory.stateOf(config.database())),
          replica.databases().live());
    } catch (IOException | RuntimeException e) {
      throw new NodeStartException(Reason.FAILED, e.getMessage(), e);
    }
  }

  /**
   * Returns the last entry in the log of a stopped node, which {@link #goOnAlone} would commit. The
   * applied index can be much lower, since a power failure takes the state's last commits.
   *
   * @throws IOException if the log cannot be read
   */
  public static LastEntry endOfLog(Path data) throws NodeStartException, IOException {
    NodeConfig config = stored(data);
    try (DataDirectory directory = DataDirectory.openStopped(data, config.database())) {
      return StoppedLogEnd.in(directory.logOf(config.database()));
    }
  }

  /**
   * Marks a log entry so that a stopped node will record it as failed instead of executing it. The
   * same entry must be marked on all nodes before any node starts, or the replicas diverge.
   *
   * @throws NodeStartException if the directory does not belong to a stopped node, or the node has
   *     already applied the entry
   */
  public static void skipEntry(Path data, long index) throws NodeStartException {
    Survivor survivor = inspect(data);
    if (index <= survivor.appliedIndex()) {
      throw new NodeStartException(
          Reason.FAILED,
          "node "
              + survivor.node()
              + " has applied the entry at index "
              + index
              + " already: it cannot be skipped any more");
    }
    NodeConfig config = stored(data);
    try (DataDirectory directory = DataDirectory.openStopped(data, config.database())) {
      SkippedEntries.add(directory.stateOf(config.database()), index);
    } catch (IOException e) {
      throw new NodeStartException(
          Reason.FAILED, "data directory " + data + " cannot be written: " + e, e);
    }
  }

  /**
   * Makes a stopped node the only member of its cluster, effective at its next start. The cluster
   * gets a new id, so that former members are rejected if they return.
   *
   * @param login the credentials for asking the other members whether they have a leader
   * @throws NodeStartException if the directory does not belong to a stopped node, or the other
   *     members have a leader and so no recovery is needed
   */
  public static void goOnAlone(PeerLogin login, Path data) throws NodeStartException {
    NodeConfig config = stored(data);
    PeerLogin inDatabase =
        config.databaseId().isEmpty() ? login : login.in(config.database(), config.databaseId());
    for (Member member : config.members()) {
      String leader = member.id().equals(config.node()) ? "" : leaderBy(inDatabase, member);
      if (!leader.isEmpty()) {
        throw new NodeStartException(
            Reason.FAILED,
            "nothing is lost: "
                + member.id()
                + " answers, and "
                + leader
                + " leads; start this node, and remove those that are gone: lockstep member"
                + " remove");
      }
    }
    try (DataDirectory directory = DataDirectory.openStopped(data, config.database())) {
      Path mark = directory.rebuildMarkOf(config.database());
      String condemned = new RebuildMark(mark).read();
      if (condemned != null) {
        throw new NodeStartException(
            Reason.FAILED,
            "the state of this node is to be replaced ("
                + condemned
                + "); delete "
                + mark
                + " to rebuild it from the node's own snapshot and log");
      }
      // The lost members may have completed a creation that this catalog still shows as open.
      for (Path copy : new DatabaseDirectories(data).all()) {
        DatabaseDirectories.admit(copy);
      }
      directory.become(directory.identity().goingOnAlone());
    } catch (IOException e) {
      throw new NodeStartException(
          Reason.FAILED, "data directory " + data + " cannot be written: " + e, e);
    }
  }

  /**
   * Takes a snapshot once the replica has passed a log entry that an operator marked to be skipped.
   * New members then start from the snapshot and never execute that entry.
   */
  static void snapshotAfter(long skipped, Replica replica, ReplicatedLog log) {
    replica.whenApplied(
        skipped,
        stopped -> {
          if (stopped != null) {
            return;
          }
          LOG.warn("the entry at index {} was skipped; a snapshot is taken", skipped);
          log.snapshot(failure -> {
            if (failure != null) {
              LOG.warn("no snapshot was taken after the skipped entry: {}", failure.message());
            }
          });
        });
  }

  private static NodeConfig stored(Path data) throws NodeStartException {
    NodeConfig config = KnownCluster.stored(data);
    if (config == null) {
      throw new NodeStartException(
          Reason.FOREIGN_DATA_DIRECTORY, "data directory " + data + " is not that of a node");
    }
    return config;
  }

  /**
   * Asks a member for the leader's id. Returns an empty string if the member does not respond or
   * knows no leader.
   */
  private static String leaderBy(PeerLogin login, Member member) throws NodeStartException {
    try (AdminClient client =
        AdminClient.open(login, member.host(), member.clientPort(), "", ANSWER_MILLIS).client()) {
      return client.ask(AdminResponse.Members.class, new AdminRequest.GetMembers()).leader();
    } catch (AdminClient.RefusedException e) {
      if (e.failure().sqlState().equals(SqlState.INVALID_CATALOG_NAME.code())) {
        // The node runs, but has lost its copy of the database.
        return "";
      }
      throw new NodeStartException(
          Reason.FAILED, member.id() + " answers, but knows no leader: " + e.getMessage(), e);
    } catch (IOException e) {
      return "";
    }
  }
}
