package dev.lockstep.server.node.runtime;

import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.protocol.History;
import dev.lockstep.server.log.LogMembers;
import dev.lockstep.server.log.LogOptions;
import dev.lockstep.server.log.jraft.JRaftLog;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeStartException;
import dev.lockstep.server.node.directory.DataDirectory;
import dev.lockstep.server.node.directory.Identity;
import dev.lockstep.server.node.directory.MembersFile;
import dev.lockstep.server.state.AppliedState;
import dev.lockstep.server.state.MemberList;
import dev.lockstep.server.state.snapshot.InitialState;
import dev.lockstep.server.state.snapshot.Provenance;
import dev.lockstep.server.state.snapshot.StateCopy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts a new cluster from an existing database file, by creating the data directory of its first
 * node. That node is the only voter until others join. Nodes with empty or outdated data therefore
 * cannot elect a leader that lacks the database.
 */
public final class NewCluster {
  private static final Logger LOG = LoggerFactory.getLogger(NewCluster.class);

  private NewCluster() {}

  /** Provides the initial database of the new cluster. */
  public interface Content {
    /**
     * Writes a database file, with or without Lockstep's own tables.
     *
     * @param file the file to create; no other files may remain in its directory afterwards
     */
    void write(Path file) throws IOException, SQLException;
  }

  /**
   * Creates the data directory. A failure leaves the directory empty. A crash may leave files, but
   * no node will start from them.
   *
   * @param config the configuration of the node, which must be the cluster's only member
   * @return the state that the node will start with
   * @throws NodeStartException if the directory cannot be used
   */
  public static AppliedState create(NodeConfig config, Content content)
      throws NodeStartException, IOException, SQLException {
    return found(config.withOrigin(NodeConfig.Origin.founder()), content);
  }

  /** Like {@link #create}, with the cluster id of the configuration's origin. */
  static AppliedState found(NodeConfig config, Content content)
      throws NodeStartException, IOException, SQLException {
    if (config.members().size() != 1) {
      throw new IllegalArgumentException("a new cluster has one node, not " + config.members());
    }
    try (DataDirectory directory = DataDirectory.openNew(config.dataDirectory())) {
      boolean complete = false;
      try {
        Path received = Files.createDirectories(directory.receivedOf(config.database()));
        content.write(StateCopy.fileIn(received));
        Optional<Provenance> provenance = Provenance.takeFrom(StateCopy.fileIn(received));
        Optional<History> source = InitialState.historyOf(StateCopy.fileIn(received));
        AppliedState state = install(config, directory, received);
        Identity identity = Identity.of(config);
        String id = identity.clusterId();
        long now = System.currentTimeMillis();
        if (provenance.isPresent()) {
          identity = identity.withHistory(provenance.get().begin(id, now));
        } else if (source.isPresent()) {
          identity = identity.withHistory(source.get().restored(id, now, state.index(), false));
        }
        writeMember(config, directory, identity);
        directory.become(identity);
        complete = true;
        return state;
      } finally {
        if (!complete) {
          clear(directory.databaseOf(config.database()));
        }
      }
    }
  }

  private static AppliedState install(NodeConfig config, DataDirectory directory, Path received)
      throws IOException, SQLException {
    StateCopy copy =
        InitialState.found(
            received, ComponentOptions.state(config, directory), !config.databaseId().isEmpty());
    NodeConfig.Member self = config.self();
    LogOptions log =
        new LogOptions(
            config.database(),
            config.node(),
            List.of(new LogOptions.Member(self.id(), self.host(), self.raftPort())),
            directory.logOf(config.database()),
            config.electionTimeoutMillis(),
            config.snapshots(),
            LogOptions.DEFAULT_PROPOSALS_MAX);
    Files.createDirectories(log.directory());
    AppliedState state = copy.state();
    LogMembers alone =
        new LogMembers(Set.of(new LogMembers.Address(self.host(), self.raftPort())), Set.of());
    JRaftLog.replaceSnapshot(log, copy.directory(), state.index(), state.term(), alone);
    StateCopy.remove(received);
    return state;
  }

  /**
   * Writes a member list that contains only this node. The node can then start with no
   * configuration other than its data directory.
   */
  private static void writeMember(NodeConfig config, DataDirectory directory, Identity identity)
      throws IOException {
    Files.createDirectories(directory.stateOf(config.database()));
    NodeConfig.Member self = config.self();
    ClusterMember alone =
        new ClusterMember(
            self.id(),
            self.host(),
            self.raftPort(),
            self.clientPort(),
            ClusterMember.Role.VOTER,
            identity.incarnation());
    new MembersFile(directory.membersOf(config.database()))
        .write(
            new MembersFile.Content(
                new MemberList(identity.clusterId(), 0, List.of(alone)), false));
  }

  private static void clear(Path database) {
    try {
      StateCopy.remove(database);
    } catch (IOException e) {
      LOG.warn("{} was not removed", database, e);
    }
  }
}
