/** Works on a whole database file: copies, checkpoints, integrity checks and statistics. */
package dev.lockstep.sql.file;
