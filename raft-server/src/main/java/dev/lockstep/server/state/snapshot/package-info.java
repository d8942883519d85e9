/** Copies of a database's state: takes, verifies, installs and keeps them. */
package dev.lockstep.server.state.snapshot;
