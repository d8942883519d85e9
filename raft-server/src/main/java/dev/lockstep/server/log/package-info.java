/**
 * The interface to consensus: a log of byte strings that a majority agrees on. Only the
 * implementing packages know which Raft library, called the engine, is behind it.
 */
package dev.lockstep.server.log;
