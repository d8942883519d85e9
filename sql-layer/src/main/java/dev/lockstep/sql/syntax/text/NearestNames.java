package dev.lockstep.sql.syntax.text;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeSet;

/** Suggests corrections for a misspelt name. */
public final class NearestNames {
  /** If more names than this are equally close, none is suggested. */
  private static final int NAMES_MAX = 3;

  /** Longer names are skipped, because computing the edit distance takes quadratic time. */
  private static final int CHARS_MAX = 128;

  private NearestNames() {}

  /**
   * Returns the names most similar to {@code wrong} in alphabetical order. The list is empty if no
   * name is close, or too many are.
   */
  public static List<String> nearest(String wrong, Collection<String> names) {
    if (wrong.length() > CHARS_MAX) {
      return List.of();
    }
    TreeSet<String> nearest = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    int least = Math.max(1, wrong.length() / 3);
    for (String name : names) {
      if (name.length() > CHARS_MAX || Math.abs(name.length() - wrong.length()) > least) {
        continue;
      }
      int distance = distance(wrong, name);
      if (distance >= Math.max(wrong.length(), name.length())) {
        continue;
      }
      if (distance < least) {
        nearest.clear();
        least = distance;
      }
      if (distance == least) {
        nearest.add(name);
      }
    }
    return nearest.size() > NAMES_MAX ? List.of() : List.copyOf(nearest);
  }

  /**
   * Returns the name most similar to the misspelt name {@code wrong}, or empty if none is close. A
   * name is close if at most a third of its characters, or just one character, must be edited.
   */
  public static Optional<String> best(String wrong, Collection<String> names) {
    if (wrong.length() > CHARS_MAX) {
      return Optional.empty();
    }
    return names.stream()
        .filter(name -> distance(wrong, name) <= Math.max(1, name.length() / 3))
        .min(
            Comparator.<String>comparingInt(name -> distance(wrong, name))
                .thenComparing(name -> name));
  }

  /**
   * Returns the case-insensitive, restricted Damerau-Levenshtein distance: the number of
   * insertions, deletions, substitutions and adjacent transpositions.
   */
  public static int distance(String from, String to) {
    String a = from.toLowerCase(Locale.ROOT);
    String b = to.toLowerCase(Locale.ROOT);
    int[][] rows = new int[a.length() + 1][b.length() + 1];
    for (int i = 0; i <= a.length(); i++) {
      rows[i][0] = i;
    }
    for (int j = 0; j <= b.length(); j++) {
      rows[0][j] = j;
    }
    for (int i = 1; i <= a.length(); i++) {
      for (int j = 1; j <= b.length(); j++) {
        int replaced = rows[i - 1][j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
        int best = Math.min(replaced, Math.min(rows[i - 1][j], rows[i][j - 1]) + 1);
        boolean swapped =
            i > 1
                && j > 1
                && a.charAt(i - 1) == b.charAt(j - 2)
                && a.charAt(i - 2) == b.charAt(j - 1);
        rows[i][j] = swapped ? Math.min(best, rows[i - 2][j - 2] + 1) : best;
      }
    }
    return rows[a.length()][b.length()];
  }
}
