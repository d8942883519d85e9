/**
 * Code that relies on SOFAJRaft's implementation details. Review this package before upgrading
 * SOFAJRaft.
 */
package dev.lockstep.server.log.jraft.internals;
