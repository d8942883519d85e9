/** Locks on key ranges, and the rules that decide which locks a transaction takes. */
package dev.lockstep.server.lock;
