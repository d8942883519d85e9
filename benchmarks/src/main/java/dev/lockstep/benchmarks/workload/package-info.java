/** The tables and operations that the benchmarks run, such as TPC-C and YCSB. */
package dev.lockstep.benchmarks.workload;
