package dev.lockstep.benchmarks.workload;

import java.util.Arrays;
import java.util.SplittableRandom;

/** Draws keys from 0 to n - 1 by Zipf's law. The popular keys are scattered over that range. */
final class Zipfian {
  private static final double EXPONENT = 0.99;

  /**
   * A prime greater than any key count. Multiplying by it modulo the key count maps each popularity
   * rank to a distinct key.
   */
  private static final long SCATTER = 2_654_435_761L;

  private final double[] cumulativeWeights;

  Zipfian(int keys) {
    cumulativeWeights = new double[keys];
    Arrays.setAll(cumulativeWeights, rank -> Math.pow(rank + 1, -EXPONENT));
    for (int rank = 1; rank < keys; rank++) {
      cumulativeWeights[rank] += cumulativeWeights[rank - 1];
    }
  }

  int next(SplittableRandom random) {
    int keys = cumulativeWeights.length;
    int found =
        Arrays.binarySearch(cumulativeWeights, random.nextDouble(cumulativeWeights[keys - 1]));
    int rank = found < 0 ? -found - 1 : found;
    return (int) (rank * SCATTER % keys);
  }
}
