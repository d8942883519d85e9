/**
 * The interfaces through which the command line opens the web port. The module {@code lockstep-web}
 * implements them.
 */
package dev.lockstep.server.web;
