/**
 * What replicas execute when they apply the log. Its results are part of the log format: they
 * change only with a new format, and old entries keep their old results. Nothing here uses a
 * translator.
 */
package dev.lockstep.sql.runtime;
