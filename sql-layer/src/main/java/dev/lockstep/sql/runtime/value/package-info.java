/** The declared types of the standard mode, and the conversion of values to them. */
package dev.lockstep.sql.runtime.value;
