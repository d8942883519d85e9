/** How nodes join and leave the cluster, and how the members agree on a format. */
package dev.lockstep.server.node.membership;
