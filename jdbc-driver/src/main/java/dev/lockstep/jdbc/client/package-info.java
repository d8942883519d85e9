/**
 * The driver's cluster client: sockets, leader discovery, sessions and retries. Uses only the
 * exception classes of JDBC.
 */
package dev.lockstep.jdbc.client;
