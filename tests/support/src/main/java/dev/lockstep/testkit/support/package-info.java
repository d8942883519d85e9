/** Helpers that several test modules share. */
package dev.lockstep.testkit.support;
