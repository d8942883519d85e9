/** A node's data directory: its lock, its identity, and the files beside the database. */
package dev.lockstep.server.node.directory;
