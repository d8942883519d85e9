/** Benchmarks of Lockstep and its components. */
package dev.lockstep.benchmarks;
