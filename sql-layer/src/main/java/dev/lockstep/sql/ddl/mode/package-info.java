/** Switches a database to the standard SQL mode, and rewrites table definitions for that mode. */
package dev.lockstep.sql.ddl.mode;
