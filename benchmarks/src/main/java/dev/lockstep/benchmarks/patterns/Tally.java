package dev.lockstep.benchmarks.patterns;

import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.Multiset;
import java.time.Duration;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * The result of one pattern on one database.
 *
 * @param errors the SQLSTATEs of the failed attempts
 * @param slowest the longest attempt that was not a job
 */
public record Tally(
    int attempts, Multiset<String> errors, Duration slowest, boolean invariantHolds) {
  public Tally {
    errors = ImmutableMultiset.copyOf(errors);
  }

  /** Returns errors and attempts, as in {@code 8/91 (40001)}. */
  @Override
  public String toString() {
    String states =
        errors.elementSet().stream().sorted().collect(Collectors.joining(", ", " (", ")"));
    return String.format(
        Locale.ROOT,
        "%,d/%,d%s%s",
        errors.size(),
        attempts,
        errors.isEmpty() ? "" : states,
        invariantHolds ? "" : ", **invariant broken**");
  }
}
