package dev.lockstep.sql.runtime.inverted;

import dev.lockstep.sql.runtime.value.LetterCase;

/**
 * The terms of texts: all runs of three characters, without regard to case. Unlike those of {@link
 * Similarity}, they include blanks and punctuation, so that every part of a pattern counts.
 */
final class Trigrams {
  private final Terms terms;
  private int length;
  private int first;
  private int second;

  private Trigrams(Terms terms) {
    this.terms = terms;
  }

  static void ofText(String text, Terms terms) {
    Trigrams run = new Trigrams(terms);
    for (int i = 0; i < text.length(); ) {
      int letter = text.codePointAt(i);
      run.append(letter);
      i += Character.charCount(letter);
    }
  }

  /** Adds the trigrams that each text has which matches a pattern of SQLite's GLOB. */
  static void ofGlob(String pattern, Terms terms) {
    // For SQLite, a pattern ends at NUL.
    int end = pattern.indexOf('\0') < 0 ? pattern.length() : pattern.indexOf('\0');
    Trigrams run = new Trigrams(terms);
    for (int i = 0; i < end; ) {
      int letter = pattern.codePointAt(i);
      if (letter == '*' || letter == '?') {
        run.length = 0;
      } else if (letter != '[') {
        run.append(letter);
      } else if (i + 2 < end && isEscaped(pattern.charAt(i + 1), pattern.charAt(i + 2))) {
        run.append(pattern.charAt(i + 1));
        i += 2;
      } else {
        // LIKE yields no other set of characters, so the rest is not worth parsing.
        return;
      }
      i += Character.charCount(letter);
    }
  }

  private static boolean isEscaped(char wildcard, char bracket) {
    return bracket == ']' && "*?[".indexOf(wildcard) >= 0;
  }

  private void append(int letter) {
    if (letter >= 0xFFFD && letter <= 0xFFFF) {
      // SQLite takes these for one character. Java also puts the first in place of invalid bytes.
      terms.markIncomplete();
    }
    int third = folded(letter);
    if (++length >= 3) {
      terms.add(Terms.hash(Terms.hash(Terms.hash(terms.seed(), first), second), third));
    }
    first = second;
    second = third;
  }

  /** Returns the same for a letter, its lower case and its upper case. */
  static int folded(int letter) {
    return LetterCase.LOWER.apply(LetterCase.UPPER.apply(LetterCase.LOWER.apply(letter)));
  }
}
