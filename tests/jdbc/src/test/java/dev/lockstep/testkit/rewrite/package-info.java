/** Proves that the rewrite rules change no result, and that they save work. */
package dev.lockstep.testkit.rewrite;
