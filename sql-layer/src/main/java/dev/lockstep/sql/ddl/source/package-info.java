/** Keeps the definitions of the standard mode as users wrote them, and shows them to queries. */
package dev.lockstep.sql.ddl.source;
