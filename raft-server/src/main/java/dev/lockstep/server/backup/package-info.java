/** Writes, verifies and restores backups and continuous archives. */
package dev.lockstep.server.backup;
