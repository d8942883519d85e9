package dev.lockstep.server.policy;

/**
 * Identifies a query and one of the tables that it reads. The policy decides for each such pair
 * whether to take update locks.
 *
 * @param shape the query's hash from {@link SqlShape}
 * @param table the table, or null if the query counts as reading the whole database
 */
public record Site(int shape, String table) {}
