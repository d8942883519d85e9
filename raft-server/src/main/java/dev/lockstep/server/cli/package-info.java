/** The command line for starting and administering nodes. */
package dev.lockstep.server.cli;
