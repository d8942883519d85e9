/** Makes files and directories durable, on every platform. */
package dev.lockstep.server.disk;
