/** Detects a replica that differs from the majority, and rebuilds it from another node. */
package dev.lockstep.server.node.repair;
