/** Creates, verifies, installs and retains copies of a replica's database. */
package dev.lockstep.server.state.snapshot;
