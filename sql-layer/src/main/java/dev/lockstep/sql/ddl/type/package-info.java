/** Resolves the type names that clients write in the standard mode. */
package dev.lockstep.sql.ddl.type;
