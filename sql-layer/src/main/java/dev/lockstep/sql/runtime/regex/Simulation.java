package dev.lockstep.sql.runtime.regex;

import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.regex.Automaton.Edge;
import dev.lockstep.sql.runtime.regex.Automaton.Fragment;
import dev.lockstep.sql.runtime.regex.Automaton.State;
import dev.lockstep.sql.runtime.regex.RegexNode.Anchor;
import dev.lockstep.sql.runtime.regex.RegexNode.Lookaround;
import dev.lockstep.sql.runtime.regex.RegexNode.OneOf;
import dev.lockstep.sql.runtime.regex.RegexNode.Preference;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;

/**
 * Runs an automaton over one text by following all paths at once, so it never backtracks. It counts
 * its steps, and so gives up at the same point on every node.
 */
final class Simulation {
  private static final int STEPS_MAX = 50_000_000;

  /** A path that waits for a character, and the position at which it began. */
  private record Path(Edge edge, int start) {}

  private final String text;

  /** For each state, the round that reached it last. A lookaround has states of its own. */
  private final int[] reachedIn;

  private int rounds;
  private int steps;

  Simulation(Automaton automaton, String text) {
    this.text = text;
    this.reachedIn = new int[automaton.states()];
  }

  /** Returns the start and end of the leftmost match from a position on, or null. */
  int[] search(Fragment root, int from, Preference preference) throws InvalidValueException {
    Run run = new Run(root.exit(), true, from);
    int[] best = null;
    do {
      if (best == null) {
        run.enter(root.entry(), run.position);
      }
      if (run.arrived >= 0) {
        best = new int[] {run.arrived, run.position};
        int startMax = preference == Preference.SHORTEST ? run.arrived - 1 : run.arrived;
        run.paths.removeIf(path -> path.start() > startMax);
      }
    } while ((best == null || !run.paths.isEmpty()) && run.advance(text.length()));
    return best;
  }

  /** Returns the lengths of the texts after {@code from} that lead from one state to another. */
  BitSet prefixes(State entry, State exit, int from, int to) throws InvalidValueException {
    return lengths(new Run(exit, true, from), entry, exit, to);
  }

  /**
   * Returns the lengths of the texts before {@code to} that lead from a state to a fragment's exit.
   */
  BitSet suffixes(State state, Fragment whole, int from, int to) throws InvalidValueException {
    return lengths(new Run(whole.entry(), false, to), whole.exit(), state, from);
  }

  private BitSet lengths(Run run, State first, State wanted, int limit)
      throws InvalidValueException {
    int origin = run.position;
    BitSet lengths = new BitSet();
    run.enter(first, origin);
    do {
      if (reachedIn[wanted.number] == run.round) {
        lengths.set(Math.abs(run.position - origin));
      }
    } while (!run.paths.isEmpty() && run.advance(limit));
    return lengths;
  }

  private boolean holds(Fragment constraint, int position) throws InvalidValueException {
    if (constraint.node() instanceof Anchor anchor) {
      return anchor.holds(text, position);
    }
    Lookaround look = (Lookaround) constraint.node();
    Fragment body = constraint.parts().get(0);
    Run run = new Run(look.ahead() ? body.exit() : body.entry(), look.ahead(), position);
    run.enter(look.ahead() ? body.entry() : body.exit(), position);
    while (run.arrived < 0) {
      if (run.paths.isEmpty() || !run.advance(look.ahead() ? text.length() : 0)) {
        return look.negated();
      }
    }
    return !look.negated();
  }

  void countSteps(int count) throws InvalidValueException {
    steps += count;
    if (steps > STEPS_MAX) {
      throw new InvalidValueException(
          SqlState.PROGRAM_LIMIT_EXCEEDED.code(),
          "the regular expression takes too many steps; simplify it, or shorten the text");
    }
  }

  /** One pass in one direction. Its paths end at the goal, and are ordered by their start. */
  private final class Run {
    private final State goal;
    private final boolean forward;
    private final Deque<State> pending = new ArrayDeque<>();
    private List<Path> paths = new ArrayList<>();
    private int position;
    private int round = ++rounds;

    /** The earliest start of a path that is at the goal now, or -1. */
    private int arrived = -1;

    Run(State goal, boolean forward, int position) {
      this.goal = goal;
      this.forward = forward;
      this.position = position;
    }

    /** Follows all transitions from a state that take no character. */
    void enter(State first, int start) throws InvalidValueException {
      for (State state = first; state != null; state = pending.poll()) {
        countSteps(1);
        if (reachedIn[state.number] == round) {
          continue;
        }
        reachedIn[state.number] = round;
        if (state.number == goal.number) {
          arrived = start;
          continue;
        }
        for (Edge edge : forward ? state.outgoing : state.incoming) {
          if (edge.label() != null && edge.label().node() instanceof OneOf) {
            paths.add(new Path(edge, start));
          } else if (edge.label() == null || holds(edge.label(), position)) {
            pending.push(edge.other());
          }
        }
      }
    }

    /** Reads one character, or returns false at the limit. */
    boolean advance(int limit) throws InvalidValueException {
      if (position == limit) {
        return false;
      }
      int c = forward ? text.codePointAt(position) : text.codePointBefore(position);
      position += forward ? Character.charCount(c) : -Character.charCount(c);
      round = ++rounds;
      arrived = -1;
      List<Path> waiting = paths;
      paths = new ArrayList<>();
      for (Path path : waiting) {
        if (((OneOf) path.edge().label().node()).characters().test(c)) {
          enter(path.edge().other(), path.start());
        }
      }
      return true;
    }
  }
}
