/** Files on the node's disk: fsync, atomic replacement, permissions and free space. */
package dev.lockstep.server.disk;
