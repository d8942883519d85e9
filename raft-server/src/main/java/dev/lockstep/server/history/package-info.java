/** The cluster's recent load and events, which each node keeps in memory for the console. */
package dev.lockstep.server.history;
