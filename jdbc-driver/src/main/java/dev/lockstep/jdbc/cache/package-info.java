/**
 * What the driver derives from the SQL of prepared statements and caches for all connections, since
 * applications prepare the same few statements again and again.
 */
package dev.lockstep.jdbc.cache;
