/** Handles each client's login, and orders and dispatches the client's requests. */
package dev.lockstep.server.client;
