/** One client: its login, the order of its requests, and the call that answers each. */
package dev.lockstep.server.client;
