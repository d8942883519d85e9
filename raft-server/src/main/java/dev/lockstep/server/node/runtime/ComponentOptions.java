package dev.lockstep.server.node.runtime;

import dev.lockstep.server.log.LogOptions;
import dev.lockstep.server.net.ListenerOptions;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeLimits;
import dev.lockstep.server.node.ProductVersion;
import dev.lockstep.server.node.directory.DataDirectory;
import dev.lockstep.server.node.membership.Members;
import dev.lockstep.server.request.ServiceLimits;
import dev.lockstep.server.request.ServiceOptions;
import dev.lockstep.server.state.StateOptions;

/** Derives the options of each component from the node's configuration. */
public final class ComponentOptions {
  private ComponentOptions() {}

  public static StateOptions state(NodeConfig config, DataDirectory directory) {
    return new StateOptions(
        directory.stateOf(config.database()),
        config.cluster(),
        config.database(),
        config.snapshots().bytesPerSecond(),
        config.formatMax());
  }

  public static LogOptions log(NodeConfig config, Members members, DataDirectory directory) {
    return new LogOptions(
        config.database(),
        members.identity().clusterId(),
        config.node(),
        members.forLog(),
        members.beginning(),
        directory.logOf(config.database()),
        config.electionTimeoutMillis(),
        config.snapshots(),
        LogOptions.DEFAULT_PROPOSALS_MAX);
  }

  static ServiceOptions service(
      NodeConfig config, Members members, DataDirectory directory, String sqliteVersion) {
    NodeLimits limits = config.limits();
    return new ServiceOptions(
        members.identity().label(),
        config.node(),
        config.database(),
        config.databaseId().isEmpty(),
        ProductVersion.get(),
        sqliteVersion,
        directory.copiesOf(config.database()),
        new ServiceLimits(
            limits.proposalsMax(),
            Math.min(limits.proposalBytesMax(), ListenerOptions.defaultFrameBytesMax()),
            limits.workersMax(),
            limits.workQueueMax(),
            limits.readersMax(),
            limits.cursorsPerConnectionMax(),
            limits.cursorIdleMillis(),
            (int) limits.work().statementMillisMax(),
            limits.work().writeBytesMax(),
            limits.work().resultBytesMax(),
            limits.work().databaseBytesMax(),
            limits.work().slowStatementMillis(),
            limits.work().slowStatementParameters()),
        config.security().loginOptions(),
        config.readLease());
  }

  static ListenerOptions listener(NodeConfig config) {
    return new ListenerOptions(
        bindHost(config),
        config.self().clientPort(),
        config.limits().connectionsMax(),
        config.limits().requestsPerConnectionMax(),
        config.limits().handshakeTimeoutMillis(),
        ListenerOptions.defaultFrameBytesMax(),
        config.security().tls());
  }

  static String bindHost(NodeConfig config) {
    return config.bindHost().isEmpty() ? config.self().host() : config.bindHost();
  }
}
