/** The writing and the reading connections to a node's SQLite file. */
package dev.lockstep.sql.runtime.connection;
