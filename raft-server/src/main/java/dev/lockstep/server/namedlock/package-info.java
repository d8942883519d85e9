/** Lets requests wait on the leader for a named lock that another session holds. */
package dev.lockstep.server.namedlock;
