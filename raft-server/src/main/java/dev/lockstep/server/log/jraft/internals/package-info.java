/**
 * Everything that relies on private details of SOFAJRaft; read it before an upgrade of the engine.
 */
package dev.lockstep.server.log.jraft.internals;
