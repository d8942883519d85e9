package dev.lockstep.testkit.matrix;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Leaves out the steps that a failure of the last one does not need. */
final class Shortening {
  /** Runs a script. */
  interface Trial {
    boolean fails(List<Step> script) throws Exception;
  }

  private static final Pattern OBJECT = Pattern.compile("\\b[a-qt-z]\\d+");

  private final Trial trial;
  private int attemptsLeft;

  Shortening(Trial trial, int attempts) {
    this.trial = trial;
    this.attemptsLeft = attempts;
  }

  List<Step> of(List<Step> script) throws Exception {
    List<Step> best = script;
    List<Step> related = related(script);
    if (fails(related)) {
      best = related;
    }
    for (int size = best.size() / 2; size > 0; size /= 2) {
      for (int end = best.size() - 1; end > 0; end -= size) {
        List<Step> shorter = new ArrayList<>(best);
        shorter.subList(Math.max(0, end - size), end).clear();
        if (fails(shorter)) {
          best = shorter;
        }
      }
    }
    return best;
  }

  private boolean fails(List<Step> script) throws Exception {
    return attemptsLeft-- > 0 && trial.fails(script);
  }

  /** Guesses that a step matters only if it names no object, or one that a later step needs. */
  private static List<Step> related(List<Step> script) {
    Set<String> needed = new HashSet<>(objectsIn(script.getLast()));
    List<Step> related = new ArrayList<>();
    for (Step step : script.reversed()) {
      List<String> names = objectsIn(step);
      // Mostly the first name is the subject. A trigger or a later statement has another one.
      boolean hasOneSubject =
          step.statements().size() == 1 && !step.toString().contains("TRIGGER x");
      if (names.isEmpty()
          || names.stream().limit(hasOneSubject ? 1 : names.size()).anyMatch(needed::contains)) {
        needed.addAll(names);
        related.addFirst(step);
      }
    }
    return related;
  }

  private static List<String> objectsIn(Step step) {
    return OBJECT.matcher(step.toString()).results().map(MatchResult::group).toList();
  }
}
