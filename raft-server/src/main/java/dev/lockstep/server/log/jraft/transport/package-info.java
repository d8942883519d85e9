/** Carries SOFAJRaft's messages between members over Netty. */
package dev.lockstep.server.log.jraft.transport;
