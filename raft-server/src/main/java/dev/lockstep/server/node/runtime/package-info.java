/** Opens, connects and closes the parts of a node and of its database. */
package dev.lockstep.server.node.runtime;
