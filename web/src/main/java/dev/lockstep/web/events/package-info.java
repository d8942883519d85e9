/** Change feeds and live queries as server-sent events. */
package dev.lockstep.web.events;
