/** Stores snapshots for the engine, and downloads them from other members. */
package dev.lockstep.server.log.jraft.snapshot;
