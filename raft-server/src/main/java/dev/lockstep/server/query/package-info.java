/**
 * What a statement is, who may run it, and reads: freshness, readers, cursors and system tables.
 */
package dev.lockstep.server.query;
