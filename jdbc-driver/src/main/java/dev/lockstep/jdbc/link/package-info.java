/** The driver's network connections to nodes: sockets, TLS, login and leader discovery. */
package dev.lockstep.jdbc.link;
