/**
 * Translates SQL into SQLite's dialect, and executes it alike on every replica. A statement passes
 * through {@code syntax}, {@code bind}, {@code lower} and {@code facts}, which {@code pipeline}
 * drives. Replicas execute the result with {@code runtime}.
 */
package dev.lockstep.sql;
