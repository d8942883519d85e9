/** {@code lockstep dev}: a local cluster with its console, started by one command. */
package dev.lockstep.cli.dev;
