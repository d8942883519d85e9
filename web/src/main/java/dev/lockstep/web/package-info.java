/**
 * The web port: an HTTP server for browsers and non-Java programs, which accesses the cluster as a
 * client.
 */
package dev.lockstep.web;
