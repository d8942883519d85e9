/** Works out which AFTER triggers with a function a write can fire. */
package dev.lockstep.sql.routine.trigger;
