/**
 * Finds the statements that kill nodes outside the apply thread: records what runs, and weighs the
 * records that dead processes have left.
 */
package dev.lockstep.server.crash;
