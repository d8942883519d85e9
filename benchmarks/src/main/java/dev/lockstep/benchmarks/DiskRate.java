package dev.lockstep.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.HdrHistogram.Histogram;

/**
 * A disk's speed for 4 KiB writes that are each followed by fdatasync.
 *
 * @param perSecond the number of sequential writes per second
 * @param p50Micros the median latency
 */
record DiskRate(double perSecond, long p50Micros) {
  private static final int SECONDS = 2;

  /**
   * Measures for two seconds, using a temporary file in the directory.
   *
   * @throws IOException if the directory cannot be written to
   */
  static DiskRate measure(Path directory) throws IOException {
    Histogram nanos = DiskProbe.fdatasync(Files.createDirectories(directory), SECONDS);
    return new DiskRate(1e9 / nanos.getMean(), nanos.getValueAtPercentile(50) / 1_000);
  }
}
