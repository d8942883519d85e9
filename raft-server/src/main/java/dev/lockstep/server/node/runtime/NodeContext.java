package dev.lockstep.server.node.runtime;

import dev.lockstep.server.apply.ReplicaListener;
import dev.lockstep.server.metrics.Measurements;
import dev.lockstep.server.node.LogFactory;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.directory.DataDirectory;
import dev.lockstep.server.node.membership.Members;
import dev.lockstep.server.state.snapshot.CondemnedStates;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The parts of a node that stay the same when it is opened again with a rebuilt state.
 *
 * @param condemnedStates keeps replaced states, and records where each has diverged
 * @param listener is notified of the replica's events from the start
 * @param extraStatus further values for the node's status
 */
public record NodeContext(
    NodeConfig config,
    DataDirectory directory,
    Members members,
    LogFactory logs,
    CondemnedStates condemnedStates,
    ReplicaListener listener,
    Supplier<Map<String, String>> extraStatus,
    Measurements measurements) {}
