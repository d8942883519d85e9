/**
 * The forms in which Lockstep stores its own facts in a database, and by which replicas recognise
 * them.
 */
package dev.lockstep.sql.runtime.stored;
