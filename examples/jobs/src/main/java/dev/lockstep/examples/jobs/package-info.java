/**
 * An example that runs job, lock and session libraries on the database while the leader is killed.
 */
package dev.lockstep.examples.jobs;
