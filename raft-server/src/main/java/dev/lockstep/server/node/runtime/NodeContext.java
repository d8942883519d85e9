package dev.lockstep.server.node.runtime;

import dev.lockstep.server.apply.ReplicaListener;
import dev.lockstep.server.history.ClusterHistory;
import dev.lockstep.server.metrics.Measurements;
import dev.lockstep.server.node.LogFactory;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.directory.DataDirectory;
import dev.lockstep.server.node.membership.Members;
import dev.lockstep.server.state.snapshot.StateQuarantine;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The objects that a node keeps when it is reopened after its database was replaced with another
 * node's copy.
 *
 * @param quarantine keeps the replaced databases, and records where each one diverged
 * @param listener is notified of the replica's events from the start
 * @param extraStatus further values for the node's status
 */
public record NodeContext(
    NodeConfig config,
    DataDirectory directory,
    Members members,
    LogFactory logs,
    StateQuarantine quarantine,
    ReplicaListener listener,
    Supplier<Map<String, String>> extraStatus,
    Measurements measurements,
    ClusterHistory history) {}
