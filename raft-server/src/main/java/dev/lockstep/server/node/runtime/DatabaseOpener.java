package dev.lockstep.server.node.runtime;

import dev.lockstep.server.log.jraft.storage.EngineStorage;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeStartException;
import dev.lockstep.server.node.directory.DataDirectory;
import dev.lockstep.server.node.directory.RebuildMark;
import dev.lockstep.server.node.membership.Members;
import dev.lockstep.server.state.NewerFormatException;
import dev.lockstep.server.state.StateDamagedException;
import dev.lockstep.server.state.snapshot.StateQuarantine;
import java.io.IOException;
import java.net.BindException;
import java.sql.SQLException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens the files of a {@link HostedDatabase}, under its lock, and words the failures. */
final class DatabaseOpener {
  private static final Logger LOG = LoggerFactory.getLogger(DatabaseOpener.class);

  private final NodeConfig config;
  private final DataDirectory directory;
  private final Members members;
  private final NodeResources node;
  private final StateQuarantine quarantine;
  private final RebuildMark mark;

  DatabaseOpener(
      NodeConfig config,
      DataDirectory directory,
      Members members,
      NodeResources node,
      StateQuarantine quarantine) {
    this.config = config;
    this.directory = directory;
    this.members = members;
    this.node = node;
    this.quarantine = quarantine;
    this.mark = new RebuildMark(directory.rebuildMarkOf(config.database()));
  }

  /** An empty folder looks like a first start, but a member that knows a list has had a log. */
  void checkLogExists() throws NodeStartException {
    Optional<String> missing = EngineStorage.missingIn(directory.logOf(config.database()), false);
    if (missing.isPresent() && members.list().version() > 0) {
      throw failed(missing.get(), new IOException(missing.get()));
    }
  }

  /**
   * Opens the components. If the stored database is damaged or marked for replacement, the node
   * opens with an empty database and fetches a copy from another node.
   */
  Database open(DatabaseContext context) throws NodeStartException {
    try {
      mark.removeUnfinished();
      String condemned = mark.read();
      if (condemned == null) {
        try {
          return openParts(context, null);
        } catch (StateDamagedException e) {
          if (members.isAlone()) {
            throw failed(e.getMessage(), e);
          }
          LOG.error("the state is damaged, and is taken from another node", e);
          condemned = e.getMessage();
          mark.write(condemned);
        }
      }
      if (members.isAlone()) {
        throw failed(
            "its state is to be replaced (" + condemned + "), but there is no other node", null);
      }
      // Move the untrusted database file aside and open without it. The Raft log is intact, so the
      // node still votes and acknowledges entries, but it serves no clients.
      quarantine.setAside(condemned);
      return openParts(context, condemned);
    } catch (IOException e) {
      throw failed(e.getMessage(), e);
    }
  }

  NodeStartException failed(String why, Exception cause) {
    return new NodeStartException(
        cause instanceof NewerFormatException
            ? NodeStartException.Reason.NEWER_FORMAT
            : NodeStartException.Reason.FAILED,
        "node "
            + config.node()
            + (config.databaseId().isEmpty()
                ? " cannot start: "
                : " cannot open " + config.database() + ": ")
            + why,
        cause);
  }

  private Database openParts(DatabaseContext context, String condemned) throws NodeStartException {
    try {
      return Database.open(context, node, condemned);
    } catch (BindException e) {
      throw new NodeStartException(
          NodeStartException.Reason.ADDRESS_NOT_AVAILABLE, e.getMessage(), e);
    } catch (StateDamagedException e) {
      throw e;
    } catch (IOException | SQLException | RuntimeException e) {
      throw failed(e.getMessage(), e);
    }
  }
}
