/**
 * What the command line knows of the web port, which the module {@code lockstep-web} implements.
 */
package dev.lockstep.server.web;
