/** Serves the browser console's static files and its non-SQL API requests. */
package dev.lockstep.web.console;
