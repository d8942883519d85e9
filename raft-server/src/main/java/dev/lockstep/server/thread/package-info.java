/** Creates the background threads of a node. */
package dev.lockstep.server.thread;
