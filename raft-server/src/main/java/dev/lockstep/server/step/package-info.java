/** Requests with autocommit off: steps, commits, and transactions that resume after a failover. */
package dev.lockstep.server.step;
