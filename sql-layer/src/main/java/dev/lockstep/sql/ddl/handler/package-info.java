/** Carries out the definitions of the standard mode, with a handler for each statement. */
package dev.lockstep.sql.ddl.handler;
