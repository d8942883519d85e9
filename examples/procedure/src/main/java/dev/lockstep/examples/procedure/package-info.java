/** An example of a stored procedure. */
package dev.lockstep.examples.procedure;
