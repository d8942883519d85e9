/** Hashes a database's content at a given log index, to compare it with the other replicas. */
package dev.lockstep.server.compare;
