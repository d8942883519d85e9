/** The browser console: its files, and the requests of its pages that are not SQL. */
package dev.lockstep.web.console;
