/** The cluster's one list of problems, computed from what the nodes report. */
package dev.lockstep.server.health;
