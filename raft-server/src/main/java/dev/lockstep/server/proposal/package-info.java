/**
 * Takes a client's entry into the log: admits it, holds it back if need be, and awaits its result.
 */
package dev.lockstep.server.proposal;
