/**
 * Stores a database's state on this node: the generations of the SQLite file, Lockstep's internal
 * tables, sessions, named locks and snapshots.
 */
package dev.lockstep.server.state;
