/** Draws generated keys on the leader, so that open transactions do not insert the same key. */
package dev.lockstep.server.keys;
