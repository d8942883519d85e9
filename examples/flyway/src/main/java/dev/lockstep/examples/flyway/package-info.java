/** An example of two application instances that run Flyway at the same time. */
package dev.lockstep.examples.flyway;
