/** An outbox that is consumed exactly once, and a live total, while leaders are killed. */
package dev.lockstep.examples.outbox;
