package dev.lockstep.sql.runtime.regex;

import dev.lockstep.sql.runtime.regex.Automaton.Fragment;
import dev.lockstep.sql.runtime.regex.RegexNode.Capture;
import dev.lockstep.sql.runtime.regex.RegexNode.Choice;
import dev.lockstep.sql.runtime.regex.RegexNode.Preference;
import dev.lockstep.sql.runtime.regex.RegexNode.Repetition;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Finds the matches in one text by PostgreSQL's rules (its manual, section 9.7.3.5). The whole
 * match is the leftmost, and then the longest or shortest. It is split among the parts afterwards,
 * and earlier parts choose first.
 */
final class RegexMatcher {
  final String text;
  private final Automaton automaton;
  private final Simulation simulation;
  private int next;
  private int[] match;

  /** The start and end of each capture of the current match; null until one is asked for. */
  private int[][] captured;

  RegexMatcher(Automaton automaton, String text, int from) {
    this.automaton = automaton;
    this.text = text;
    this.simulation = new Simulation(automaton, text);
    this.next = from;
  }

  boolean hasMatch() throws InvalidValueException {
    return simulation.search(automaton.root, next, Preference.SHORTEST) != null;
  }

  /** Moves to the next match, or returns false. */
  boolean find() throws InvalidValueException {
    captured = null;
    match =
        next > text.length()
            ? null
            : simulation.search(automaton.root, next, automaton.root.preference());
    if (match == null) {
      return false;
    }
    next = end();
    if (start() == end()) {
      next += next < text.length() ? Character.charCount(text.codePointAt(next)) : 1;
    }
    return true;
  }

  int start() {
    return match[0];
  }

  int end() {
    return match[1];
  }

  int groupCount() {
    return automaton.captures;
  }

  /** Returns the text of a group, where 0 is the whole match; null if the group took no part. */
  String group(int number) throws InvalidValueException {
    int[] span = span(number);
    return span == null ? null : text.substring(span[0], span[1]);
  }

  int[] span(int number) throws InvalidValueException {
    simulation.countSteps(1);
    if (number == 0) {
      return match;
    } else if (captured == null) {
      simulation.countSteps(groupCount());
      captured = new int[groupCount() + 1][];
      split(automaton.root, start(), end());
    }
    return number > groupCount() ? null : captured[number];
  }

  private void split(Fragment whole, int from, int to) throws InvalidValueException {
    if (!whole.needsSplit()) {
      return;
    }
    Fragment first = whole.parts().get(0);
    if (whole.node() instanceof Capture capture) {
      captured[capture.number()] = new int[] {from, to};
      split(first, from, to);
    } else if (whole.node() instanceof Choice) {
      for (Fragment branch : whole.parts()) {
        if (matches(branch, from, to)) {
          split(branch, from, to);
          return;
        }
      }
    } else if (!(whole.node() instanceof Repetition repetition)) {
      splitSequence(whole, from, to);
    } else if (repetition.min() > 0) {
      split(whole.parts().get(1), cut(whole, first, first, whole.preference(), from, to), to);
    } else if (from < to) {
      splitIterations(whole, from, to);
    } else if (first.preference() != Preference.SHORTEST && matches(first, from, to)) {
      split(first, from, to);
    }
  }

  /** Splits a sequence. Neighbours without captures choose together if their preferences agree. */
  private void splitSequence(Fragment whole, int from, int to) throws InvalidValueException {
    List<Fragment> parts = whole.parts();
    int position = from;
    boolean contradicted = false;
    for (int i = 0; i < parts.size(); ) {
      Fragment first = parts.get(i++);
      Preference preference = first.preference();
      boolean standsAlone = contradicted || first.needsSplit();
      contradicted = false;
      while (!standsAlone && !contradicted && i < parts.size() && !parts.get(i).needsSplit()) {
        contradicted = preference.contradicts(parts.get(i).preference());
        if (!contradicted) {
          preference = preference.or(parts.get(i++).preference());
        }
      }
      int end =
          i == parts.size() ? to : cut(whole, first, parts.get(i - 1), preference, position, to);
      split(first, position, end);
      position = end;
    }
  }

  /** Splits a text into iterations that are not empty, of which the last one captures. */
  private void splitIterations(Fragment whole, int from, int to) throws InvalidValueException {
    Fragment body = whole.parts().get(0);
    BitSet rests = null;
    int start = from;
    for (int i = 0, end = from; end < to; i++) {
      if (i < whole.parts().size()) {
        rests = simulation.suffixes(whole.parts().get(i).exit(), whole, end, to);
      }
      start = end;
      BitSet lengths = simulation.prefixes(body.entry(), body.exit(), start, to);
      lengths.clear(0);
      end += choose(lengths, rests, to - start, body.preference());
    }
    split(body, start, to);
  }

  /** Returns where the parts from first to last end, so that the later parts match the rest. */
  private int cut(
      Fragment whole, Fragment first, Fragment last, Preference preference, int from, int to)
      throws InvalidValueException {
    BitSet lengths = simulation.prefixes(first.entry(), last.exit(), from, to);
    return from
        + choose(lengths, simulation.suffixes(last.exit(), whole, from, to), to - from, preference);
  }

  private static int choose(BitSet lengths, BitSet rests, int total, Preference preference) {
    IntStream possible = lengths.stream().filter(length -> rests.get(total - length));
    return (preference == Preference.SHORTEST ? possible.min() : possible.max()).orElseThrow();
  }

  private boolean matches(Fragment part, int from, int to) throws InvalidValueException {
    return simulation.prefixes(part.entry(), part.exit(), from, to).get(to - from);
  }
}
