/**
 * A read replica inside the application: {@code FeedFollower} keeps a feed's tables in a SQLite
 * file, and {@code FileReplica} answers the driver's queries from that file.
 */
package dev.lockstep.replica;
