/** Stores snapshots for SOFAJRaft, and downloads them from other members. */
package dev.lockstep.server.log.jraft.snapshot;
