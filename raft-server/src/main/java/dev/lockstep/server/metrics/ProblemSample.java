package dev.lockstep.server.metrics;

/**
 * What the metrics show of one of the cluster's problems.
 *
 * @param node empty unless the problem is one node's
 * @param database empty unless the problem is an additional database's
 */
public record ProblemSample(
    String kind, String severity, boolean unhealthy, String node, String database) {}
