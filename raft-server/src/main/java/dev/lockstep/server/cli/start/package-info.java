/** The command {@code lockstep start} and its flags. */
package dev.lockstep.server.cli.start;
