package dev.lockstep.server.execute;

import dev.lockstep.server.command.Command;

/**
 * Identifies a committed schema.
 *
 * @param version SQLite's schema cookie, which differs between nodes
 * @param triggerDigest see {@link Command#triggerDigest}; 0 until the cluster's log format supports
 *     the digest
 */
public record SchemaStamp(int version, int triggerDigest) {}
