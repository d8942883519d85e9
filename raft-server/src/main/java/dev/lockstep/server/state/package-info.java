/**
 * Stores a database's state on this node: the SQLite file and its replacements, Lockstep's internal
 * tables, sessions, named locks and snapshots.
 */
package dev.lockstep.server.state;
