/**
 * Reserves the numbers of sequences in log entries of their own, so that their users do not
 * conflict.
 */
package dev.lockstep.server.sequence;
