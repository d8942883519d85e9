/** The command {@code lockstep dump}, which writes a database as an SQL script. */
package dev.lockstep.cli.dump;
