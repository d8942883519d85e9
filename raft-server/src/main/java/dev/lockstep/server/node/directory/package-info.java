/**
 * Manages a node's data directory: locks it, records which node it belongs to, and keeps the files
 * that are stored next to the database.
 */
package dev.lockstep.server.node.directory;
