/** The JDBC database metadata: SQLite's capabilities and the schema catalog. */
package dev.lockstep.jdbc.metadata;
