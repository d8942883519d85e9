package dev.lockstep.server.execute;

import dev.lockstep.server.command.Command;

/**
 * Names a committed schema.
 *
 * @param version SQLite's schema cookie, which differs from node to node
 * @param triggerDigest see {@link Command#triggerDigest}; 0 until the agreed format has it
 */
public record SchemaStamp(int version, int triggerDigest) {}
