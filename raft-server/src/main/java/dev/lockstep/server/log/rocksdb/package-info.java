/** Logs of format 1, which are kept in RocksDB. Loaded only while such a log is converted. */
package dev.lockstep.server.log.rocksdb;
