/**
 * Keeps the definitions of the standard mode as users wrote them, shows them to queries of the
 * schema, and recompiles them when a column's type changes.
 */
package dev.lockstep.sql.ddl.written;
