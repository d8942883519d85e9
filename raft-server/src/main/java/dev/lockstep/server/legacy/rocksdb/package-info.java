/**
 * Reads and writes Raft logs in the old format 1, which is stored in RocksDB. Loaded only to
 * convert a log between formats.
 */
package dev.lockstep.server.legacy.rocksdb;
