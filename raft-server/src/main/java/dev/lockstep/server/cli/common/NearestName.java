package dev.lockstep.server.cli.common;

import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;

/** Finds what somebody meant who has mistyped a name. */
public final class NearestName {
  private NearestName() {}

  /** The name that needs the fewest changes; none if more than a third of it is different. */
  public static Optional<String> of(String typed, Collection<String> names) {
    return names.stream()
        .filter(name -> changes(typed, name) <= Math.max(1, name.length() / 3))
        .min(
            Comparator.<String>comparingInt(name -> changes(typed, name))
                .thenComparing(name -> name));
  }

  /** Characters to be inserted, removed or replaced: Levenshtein's distance, a row at a time. */
  private static int changes(String from, String to) {
    int[] row = new int[to.length() + 1];
    for (int j = 0; j <= to.length(); j++) {
      row[j] = j;
    }
    for (int i = 1; i <= from.length(); i++) {
      int diagonal = row[0];
      row[0] = i;
      for (int j = 1; j <= to.length(); j++) {
        int replaced = diagonal + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
        diagonal = row[j];
        row[j] = Math.min(replaced, 1 + Math.min(row[j], row[j - 1]));
      }
    }
    return row[to.length()];
  }
}
