/** Translates temporary tables and views into ordinary ones that are dropped before the commit. */
package dev.lockstep.sql.ddl.temporary;
