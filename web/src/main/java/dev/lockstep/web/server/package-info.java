/**
 * The HTTP server. It accepts connections, enforces limits, rejects cross-site requests,
 * authenticates callers and routes their requests.
 */
package dev.lockstep.web.server;
