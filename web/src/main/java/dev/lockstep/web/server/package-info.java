/** The HTTP server: sockets, limits, the guard against other sites, logins and routes. */
package dev.lockstep.web.server;
