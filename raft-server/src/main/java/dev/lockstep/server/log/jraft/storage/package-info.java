/**
 * Stores the Raft log entries, the current term and the vote on disk for SOFAJRaft. Also converts
 * logs from and to the older RocksDB format (format 1).
 */
package dev.lockstep.server.log.jraft.storage;
