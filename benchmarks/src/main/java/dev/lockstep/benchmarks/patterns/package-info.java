/** What applications without a retry loop do, and how often a database fails them. */
package dev.lockstep.benchmarks.patterns;
