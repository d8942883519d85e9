/** Stores SOFAJRaft's entries, term and vote, and converts logs of format 1. */
package dev.lockstep.server.log.jraft.storage;
