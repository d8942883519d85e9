/** Suites of single statements on filled tables, and their comparison with PostgreSQL. */
package dev.lockstep.benchmarks.queries;
