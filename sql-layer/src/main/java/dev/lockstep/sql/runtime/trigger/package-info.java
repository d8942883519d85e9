/** Reports the changed rows of tables that have AFTER triggers with a function. */
package dev.lockstep.sql.runtime.trigger;
