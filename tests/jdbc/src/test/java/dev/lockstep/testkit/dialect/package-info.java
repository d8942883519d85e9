/** Tests of connections with {@code dialect=postgresql}. */
package dev.lockstep.testkit.dialect;
