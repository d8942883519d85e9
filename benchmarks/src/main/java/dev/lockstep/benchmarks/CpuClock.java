package dev.lockstep.benchmarks;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Measures the CPU time of a set of processes. On a shared machine, CPU time depends less on other
 * load than throughput does.
 */
interface CpuClock {
  /**
   * Returns the total CPU time in microseconds. Processes that have exited count as zero. On Linux,
   * the time of a process advances in steps of 10 ms.
   */
  long micros();

  static CpuClock of(List<Process> processes) {
    return ofHandles(processes.stream().map(Process::toHandle).toList());
  }

  /** Returns a clock for this process, which runs the clients, and the given processes. */
  static CpuClock ofThisAnd(List<Process> others) {
    return ofHandles(
        Stream.concat(Stream.of(ProcessHandle.current()), others.stream().map(Process::toHandle))
            .toList());
  }

  private static CpuClock ofHandles(List<ProcessHandle> processes) {
    return () ->
        processes.stream()
            .map(process -> process.info().totalCpuDuration().orElse(Duration.ZERO))
            .mapToLong(used -> used.toNanos() / 1_000)
            .sum();
  }
}
