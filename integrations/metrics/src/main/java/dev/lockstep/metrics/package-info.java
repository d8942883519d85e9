/** A node's metrics by Micrometer, in Prometheus' format; a node finds them on its class path. */
package dev.lockstep.metrics;
