package dev.lockstep.sql.runtime.regex;

import dev.lockstep.sql.runtime.regex.RegexNode.Capture;
import dev.lockstep.sql.runtime.regex.RegexNode.Choice;
import dev.lockstep.sql.runtime.regex.RegexNode.Lookaround;
import dev.lockstep.sql.runtime.regex.RegexNode.Preference;
import dev.lockstep.sql.runtime.regex.RegexNode.Repetition;
import dev.lockstep.sql.runtime.regex.RegexNode.Sequence;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * A regular expression as a nondeterministic finite automaton, by Thompson's construction. It does
 * not change once it is built, so threads can share it.
 */
final class Automaton {
  private static final int STATES_MAX = 10_000;

  static final class State {
    final int number;
    final List<Edge> outgoing = new ArrayList<>(2);
    final List<Edge> incoming = new ArrayList<>(2);

    private State(int number) {
      this.number = number;
    }
  }

  /**
   * A transition.
   *
   * @param label the fragment of a character, anchor or lookaround; null for an empty transition
   */
  record Edge(State other, Fragment label) {}

  /**
   * The part of the automaton for one node. Paths enter it only at its entry, and leave it only at
   * its exit.
   *
   * @param needsSplit whether it has a capture or contradicting preferences
   */
  record Fragment(
      RegexNode node,
      State entry,
      State exit,
      List<Fragment> parts,
      Preference preference,
      boolean needsSplit) {}

  final Fragment root;
  final int captures;
  private int states;

  Automaton(String pattern, String flags) throws InvalidValueException {
    RegexParser parser = new RegexParser(pattern);
    root = build(parser.parse(flags));
    captures = parser.captures();
  }

  int states() {
    return states;
  }

  private Fragment build(RegexNode node) throws InvalidValueException {
    if (node instanceof Sequence sequence) {
      return chain(fragment(node, sequence.items(), Preference.NONE));
    } else if (node instanceof Capture capture) {
      return chain(fragment(node, List.of(capture.body()), Preference.NONE));
    } else if (node instanceof Repetition repetition) {
      return repeat(repetition);
    } else if (node instanceof Choice choice) {
      Fragment whole = fragment(node, choice.branches(), Preference.LONGEST);
      for (Fragment branch : whole.parts()) {
        link(whole.entry(), branch.entry(), null);
        link(branch.exit(), whole.exit(), null);
      }
      return whole;
    }
    List<Fragment> parts =
        node instanceof Lookaround look ? List.of(build(look.body())) : List.of();
    Fragment leaf = new Fragment(node, newState(), newState(), parts, Preference.NONE, false);
    link(leaf.entry(), leaf.exit(), leaf);
    return leaf;
  }

  /** Builds {@code x{m,n}} as {@code x{m-1,n-1}x}, because only the last repetition captures. */
  private Fragment repeat(Repetition node) throws InvalidValueException {
    if (node.max() == 0) {
      return build(new Sequence(List.of()));
    } else if (node.min() == 0) {
      return copy(node);
    }
    int max = node.max() == Repetition.UNBOUNDED ? node.max() : node.max() - 1;
    Fragment earlier = copy(new Repetition(node.body(), node.min() - 1, max, node.preference()));
    return chain(around(node, List.of(earlier, build(node.body())), node.preference()));
  }

  private Fragment copy(Repetition node) throws InvalidValueException {
    boolean loops = node.max() == Repetition.UNBOUNDED;
    int copies = loops ? node.min() + 1 : node.max();
    Fragment whole =
        chain(fragment(node, Collections.nCopies(copies, node.body()), node.preference()));
    for (int done = node.min(); done < copies; done++) {
      link(done == 0 ? whole.entry() : whole.parts().get(done - 1).exit(), whole.exit(), null);
    }
    if (loops) {
      Fragment last = whole.parts().get(copies - 1);
      link(last.exit(), last.entry(), null);
    }
    return whole;
  }

  /** Returns a fragment whose parts are not linked yet. */
  private Fragment fragment(RegexNode node, List<RegexNode> children, Preference own)
      throws InvalidValueException {
    List<Fragment> parts = new ArrayList<>();
    for (RegexNode child : children) {
      parts.add(build(child));
    }
    return around(node, parts, own);
  }

  private Fragment around(RegexNode node, List<Fragment> parts, Preference own)
      throws InvalidValueException {
    Preference preference = own;
    boolean needsSplit = node instanceof Capture;
    for (Fragment part : parts) {
      needsSplit |= part.needsSplit() || preference.contradicts(part.preference());
      preference = preference.or(part.preference());
    }
    return new Fragment(node, newState(), newState(), parts, preference, needsSplit);
  }

  private static Fragment chain(Fragment whole) {
    State last = whole.entry();
    for (Fragment part : whole.parts()) {
      link(last, part.entry(), null);
      last = part.exit();
    }
    link(last, whole.exit(), null);
    return whole;
  }

  private static void link(State from, State to, Fragment label) {
    from.outgoing.add(new Edge(to, label));
    to.incoming.add(new Edge(from, label));
  }

  private State newState() throws InvalidValueException {
    if (states == STATES_MAX) {
      throw RegexParser.tooComplex();
    }
    return new State(states++);
  }
}
