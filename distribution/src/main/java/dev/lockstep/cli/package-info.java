/**
 * The {@code lockstep} program, which combines the server's commands with the commands that need
 * the JDBC driver.
 */
package dev.lockstep.cli;
