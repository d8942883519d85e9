/**
 * Plans statements, checks permissions and runs queries. Includes read consistency, the pool of
 * read-only SQLite connections, cursors and system tables.
 */
package dev.lockstep.server.query;
