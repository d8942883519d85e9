/**
 * Creates, moves and drops databases as the plans of {@code server.placement} say, and sends
 * clients to the nodes that have their database.
 */
package dev.lockstep.server.node.placement;
