/** The soak test of {@code .ci/soak}: all kinds of clients at once, under faults. */
package dev.lockstep.testkit.soak;
