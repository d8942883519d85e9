/** An example that keeps writing through HikariCP while the leader is killed. */
package dev.lockstep.examples.failover;
