/**
 * Handles client requests with autocommit off: running statements, committing, and resuming a
 * transaction after a failover. Each request that runs statements in a transaction is called a
 * step.
 */
package dev.lockstep.server.step;
