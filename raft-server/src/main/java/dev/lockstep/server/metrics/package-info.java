/** Interfaces for collecting a node's metrics, independent of any metrics library. */
package dev.lockstep.server.metrics;
