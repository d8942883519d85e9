/** Statement planning, permissions and reads: freshness, readers, cursors and system tables. */
package dev.lockstep.server.query;
