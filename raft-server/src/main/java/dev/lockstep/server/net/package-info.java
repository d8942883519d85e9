/** The client listener: accepts connections, decodes requests and encodes answers. */
package dev.lockstep.server.net;
