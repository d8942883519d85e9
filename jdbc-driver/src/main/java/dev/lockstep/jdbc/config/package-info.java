/** A connection's configuration: its URL and its properties. */
package dev.lockstep.jdbc.config;
