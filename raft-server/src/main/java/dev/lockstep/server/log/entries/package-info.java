/** The log's entries on disk, in preallocated segment files. Begin with {@code EntryLog}. */
package dev.lockstep.server.log.entries;
