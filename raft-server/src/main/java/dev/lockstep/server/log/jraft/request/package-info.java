/** Batches proposals and read-index requests, and tracks each until it completes. */
package dev.lockstep.server.log.jraft.request;
