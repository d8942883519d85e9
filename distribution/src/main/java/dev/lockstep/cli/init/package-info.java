/** The command {@code lockstep init}, which writes the files of a secure cluster. */
package dev.lockstep.cli.init;
