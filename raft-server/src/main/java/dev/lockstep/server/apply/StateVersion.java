package dev.lockstep.server.apply;

/**
 * Identifies a committed state of the replica's database.
 *
 * @param index the log index of the last applied command
 * @param schemaVersion SQLite's schema cookie in exactly that state
 */
public record StateVersion(long index, int schemaVersion) {}
