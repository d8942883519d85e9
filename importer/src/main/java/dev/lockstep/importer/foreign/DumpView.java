package dev.lockstep.importer.foreign;

import dev.lockstep.importer.dialect.DumpName;

/**
 * A view of a PostgreSQL dump.
 *
 * @param sql the whole CREATE VIEW
 * @param searchSchema the schema of the unqualified names in the query
 * @param replaces whether the dump drops or replaces an earlier view of this name
 */
record DumpView(DumpName name, String sql, String searchSchema, boolean replaces) {}
