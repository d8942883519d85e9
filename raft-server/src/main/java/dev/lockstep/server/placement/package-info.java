/**
 * Decides which nodes hold which databases, and what must happen to get there. Nothing here does
 * I/O or reads a clock; {@code node.placement} carries the decisions out.
 */
package dev.lockstep.server.placement;
