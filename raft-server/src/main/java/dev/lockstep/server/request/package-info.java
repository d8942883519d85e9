/**
 * What every request needs: its one outcome, its thread, the database that it is for, and failures
 * in the client's words.
 */
package dev.lockstep.server.request;
