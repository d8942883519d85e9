/** Splits a definition of the standard mode into simpler ones that a user could have written. */
package dev.lockstep.sql.ddl.split;
