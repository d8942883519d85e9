/**
 * Guesses how a transaction should run, from how similar ones did. No result depends on a guess.
 */
package dev.lockstep.server.policy;
