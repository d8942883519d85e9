package dev.lockstep.benchmarks.workload;

import java.util.SplittableRandom;

/** Random numbers and texts. All bounds are inclusive, as in the TPC-C specification. */
final class RandomValues {
  private RandomValues() {}

  static int between(SplittableRandom random, int min, int max) {
    return random.nextInt(min, max + 1);
  }

  static boolean percent(SplittableRandom random, int chance) {
    return random.nextInt(100) < chance;
  }

  static String letters(SplittableRandom random, int minLength, int maxLength) {
    return text(random, between(random, minLength, maxLength), 'a', 'z');
  }

  static String digits(SplittableRandom random, int length) {
    return text(random, length, '0', '9');
  }

  private static String text(SplittableRandom random, int length, char first, char last) {
    char[] text = new char[length];
    for (int i = 0; i < length; i++) {
      text[i] = (char) between(random, first, last);
    }
    return new String(text);
  }
}
