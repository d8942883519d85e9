/** The system tables of the schema {@code lockstep}. */
package dev.lockstep.sql.runtime.system;
