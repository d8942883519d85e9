package dev.lockstep.server.execute;

import dev.lockstep.server.command.Command;

/**
 * Identifies a committed schema.
 *
 * @param version SQLite's schema version counter, which differs between nodes
 * @param triggerDigest a hash of the triggers and views ({@link Command#triggerDigest}); 0 until
 *     the cluster's log format supports it
 */
public record SchemaStamp(int version, int triggerDigest) {}
