package dev.lockstep.sql.runtime.inverted;

import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.regex.CharacterClass;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.runtime.value.LetterCase;
import java.util.HashSet;
import java.util.Set;

/** Computes {@code similarity} as PostgreSQL's extension {@code pg_trgm} defines it. */
final class Similarity {
  private static final int LETTER_BITS = 21;
  private static final long TRIGRAM_MASK = (1L << 3 * LETTER_BITS) - 1;

  /** Each word is padded with two blanks in front, and one behind. */
  private static final long WORD_START = (long) ' ' << LETTER_BITS | ' ';

  /** Bounds the memory of a call, because a full heap stops a replica. */
  private static final int TRIGRAMS_MAX = 250_000;

  private Similarity() {}

  /** Returns the share of the trigrams that both texts have, from 0 to 1. */
  static float of(String one, String other) throws InvalidValueException {
    Set<Long> first = trigrams(one);
    Set<Long> second = trigrams(other);
    int sum = first.size() + second.size();
    first.retainAll(second);
    return first.isEmpty() ? 0 : (float) first.size() / (sum - first.size());
  }

  private static Set<Long> trigrams(String text) throws InvalidValueException {
    Set<Long> trigrams = new HashSet<>();
    long window = WORD_START;
    for (int i = 0; i <= text.length(); ) {
      int letter = i < text.length() ? text.codePointAt(i) : ' ';
      if (CharacterClass.ALNUM.test(letter)) {
        window = (window << LETTER_BITS | LetterCase.LOWER.apply(letter)) & TRIGRAM_MASK;
        trigrams.add(window);
      } else if (window != WORD_START) {
        trigrams.add((window << LETTER_BITS | ' ') & TRIGRAM_MASK);
        window = WORD_START;
      }
      if (trigrams.size() > TRIGRAMS_MAX) {
        throw new InvalidValueException(
            SqlState.PROGRAM_LIMIT_EXCEEDED.code(),
            "similarity() takes texts with at most " + TRIGRAMS_MAX + " different trigrams");
      }
      i += Character.charCount(letter);
    }
    return trigrams;
  }
}
