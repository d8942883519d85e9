/** Libraries that keep jobs, locks and sessions in the database, while the leader is killed. */
package dev.lockstep.examples.jobs;
