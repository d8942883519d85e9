/** The driver's SQLSTATEs, the conversion of a node's errors to exceptions, and its logger. */
package dev.lockstep.jdbc.error;
