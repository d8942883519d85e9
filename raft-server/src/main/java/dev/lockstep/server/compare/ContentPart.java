package dev.lockstep.server.compare;

import dev.lockstep.server.command.Digest;

/**
 * The digest of a range of rows, and the position after that range.
 *
 * @param table the last table that was read
 * @param rows the number of rows read
 * @param digest the hash of all names, keys and values
 * @param next the encoded position to resume from; empty at the end of the database
 * @param text the last row in human-readable form, if requested
 */
public record ContentPart(String table, int rows, Digest digest, byte[] next, String text) {}
