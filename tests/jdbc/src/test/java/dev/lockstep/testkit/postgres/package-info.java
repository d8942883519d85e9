/** The standard mode, compared with a real PostgreSQL. */
package dev.lockstep.testkit.postgres;
