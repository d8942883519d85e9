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
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * The objects that a database keeps when it is reopened with another node's copy of its state.
 *
 * @param quarantine keeps the replaced states, and records where each one diverged
 * @param listener is notified of the replica's events from the start
 * @param whenLogIsLost is told the opening and the reason, and must not block
 * @param extraStatus further values for the status
 */
record DatabaseContext(
    NodeConfig config,
    DataDirectory directory,
    Members members,
    LogFactory logs,
    StateQuarantine quarantine,
    ReplicaListener listener,
    BiConsumer<Database, String> whenLogIsLost,
    Supplier<Map<String, String>> extraStatus,
    Measurements measurements,
    ClusterHistory history) {}
