/** Tests of the level READ COMMITTED, alone and beside PostgreSQL. */
package dev.lockstep.testkit.isolation;
