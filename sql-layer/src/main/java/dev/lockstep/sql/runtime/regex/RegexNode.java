package dev.lockstep.sql.runtime.regex;

import java.util.List;
import java.util.function.IntPredicate;

/** A node in the syntax tree of a regular expression. */
sealed interface RegexNode {
  /** Which match a node takes if several begin at the same place. */
  enum Preference {
    NONE,
    LONGEST,
    SHORTEST;

    Preference or(Preference other) {
      return this == NONE ? other : this;
    }

    boolean contradicts(Preference other) {
      return or(other) != other.or(this);
    }
  }

  record OneOf(IntPredicate characters) implements RegexNode {}

  record Sequence(List<RegexNode> items) implements RegexNode {}

  record Choice(List<RegexNode> branches) implements RegexNode {}

  record Capture(int number, RegexNode body) implements RegexNode {}

  record Lookaround(RegexNode body, boolean ahead, boolean negated) implements RegexNode {}

  record Repetition(RegexNode body, int min, int max, Preference preference) implements RegexNode {
    static final int UNBOUNDED = Integer.MAX_VALUE;
  }

  /** A condition on the characters around a position. */
  enum Anchor implements RegexNode {
    TEXT_START,
    TEXT_END,
    LINE_START,
    LINE_END,
    WORD_START,
    WORD_END,
    WORD_EDGE,
    NO_WORD_EDGE;

    boolean holds(String text, int position) {
      int before = position == 0 ? -1 : text.codePointBefore(position);
      int after = position == text.length() ? -1 : text.codePointAt(position);
      CharacterClass word = CharacterClass.WORD;
      return switch (this) {
        case TEXT_START -> before < 0;
        case TEXT_END -> after < 0;
        case LINE_START -> before < 0 || before == '\n';
        case LINE_END -> after < 0 || after == '\n';
        case WORD_START -> !word.test(before) && word.test(after);
        case WORD_END -> word.test(before) && !word.test(after);
        case WORD_EDGE -> word.test(before) != word.test(after);
        case NO_WORD_EDGE -> word.test(before) == word.test(after);
      };
    }
  }
}
