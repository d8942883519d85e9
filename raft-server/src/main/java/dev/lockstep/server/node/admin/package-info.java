/** Administrative calls to running nodes: status, backup, verification and diagnostics. */
package dev.lockstep.server.node.admin;
