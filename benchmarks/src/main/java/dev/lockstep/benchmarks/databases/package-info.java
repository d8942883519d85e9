/** Measures what many databases cost a node, and how fast they all fail over. */
package dev.lockstep.benchmarks.databases;
