/**
 * The failover demonstration of {@code lockstep dev}: sample orders, and nodes to stop and start.
 */
package dev.lockstep.web.demo;
