/**
 * The state of a database on this node: its file and the generations of it, Lockstep's own tables,
 * sessions and named locks, snapshots, and room on the disk.
 */
package dev.lockstep.server.state;
