/** The standard mode, compared with PostgreSQL and its recorded answers. */
package dev.lockstep.testkit.postgres;
