package dev.lockstep.server.transaction;

import dev.lockstep.server.command.TransactionCommand.Step;
import dev.lockstep.server.execute.Dissolved;
import dev.lockstep.server.execute.Interrupted;
import dev.lockstep.server.execute.Script;
import dev.lockstep.server.execute.ScriptRunner;
import dev.lockstep.server.state.SessionValues;
import dev.lockstep.sql.rows.Footprint;
import java.util.ArrayList;
import java.util.List;

/**
 * Lets a step run on top of only those earlier steps of its transaction whose rows it touches, so
 * that switching between open transactions is cheap. For the thread that works on the transaction.
 */
final class StepTrail {
  /** What a step has touched, and the surroundings that it has left. */
  private record Mark(Footprint footprint, int statementsRun, SessionValues values) {}

  private final List<Mark> marks = new ArrayList<>();

  /** There is another step. */
  void add(Footprint footprint, Script script) {
    marks.add(new Mark(footprint, script.statementsRun(), script.values()));
  }

  /** Whether it knows all of them. */
  boolean covers(List<Step> steps) {
    return marks.size() == steps.size();
  }

  /**
   * Runs the steps again that the next one needs, and passes over the others.
   *
   * @return whether they show what they did
   */
  boolean replay(List<Step> steps, Footprint next, ScriptRunner runner, Script script)
      throws Dissolved, Interrupted {
    Footprint needed = new Footprint();
    needed.add(next);
    boolean[] runs = new boolean[steps.size()];
    for (int i = runs.length - 1; i >= 0; i--) {
      Footprint touched = marks.get(i).footprint();
      runs[i] = !PinnedSnapshot.canRun(steps.get(i).statements()) && touched.conflicts(needed);
      if (runs[i]) {
        needed.add(touched);
      }
    }
    for (int i = 0; i < runs.length; i++) {
      if (runs[i] && runner.firstDifference(steps.subList(i, i + 1), script, null) >= 0) {
        return false;
      }
      script.setStatementsRun(marks.get(i).statementsRun());
      script.setValues(marks.get(i).values());
    }
    return true;
  }
}
