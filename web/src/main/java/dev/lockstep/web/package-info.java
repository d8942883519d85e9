/** The web port: a client of the cluster that serves browsers and other languages over HTTP. */
package dev.lockstep.web;
