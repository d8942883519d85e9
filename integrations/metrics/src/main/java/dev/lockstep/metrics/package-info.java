/** Prometheus metrics through Micrometer. A node discovers this module on its class path. */
package dev.lockstep.metrics;
