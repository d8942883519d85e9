package dev.lockstep.server.apply;

/**
 * A stored state of the replica.
 *
 * @param index of the last command that is applied in it
 * @param schemaVersion SQLite's schema cookie in exactly that state
 */
public record StateVersion(long index, int schemaVersion) {}
