/** Change feeds: their definitions, their storage, and the triggers that capture changed rows. */
package dev.lockstep.sql.runtime.feed;
