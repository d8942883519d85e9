/** A JUnit extension that provides a cluster for an application's tests. */
package dev.lockstep.testkit.junit;
