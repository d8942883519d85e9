/** Divides the limits of a node fairly among its databases. */
package dev.lockstep.server.share;
