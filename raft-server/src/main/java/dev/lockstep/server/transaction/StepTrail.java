package dev.lockstep.server.transaction;

import dev.lockstep.server.command.TransactionCommand.Step;
import dev.lockstep.server.execute.Dissolved;
import dev.lockstep.server.execute.Interrupted;
import dev.lockstep.server.execute.Script;
import dev.lockstep.server.execute.ScriptRunner;
import dev.lockstep.server.state.SessionValues;
import dev.lockstep.sql.rows.Footprint;
import dev.lockstep.sql.rows.KeyLookup;
import java.util.ArrayList;
import java.util.List;

/**
 * What each step of a transaction has touched, so that one can run again without the others.
 * Guarded by the writer's lock.
 */
final class StepTrail {
  /** A step, with the surroundings in which it began. Equal to no other. */
  final class Mark {
    private final Step step;
    private Footprint footprint;

    /** Has found a part of that; null if none has, or the footprint holds in any state. */
    private KeyLookup lookup = nextLookup;

    private final int verificationsAtLookup = verificationsAtNextLookup;
    private final boolean changes;
    private final int statementsBefore = statementsRun;
    private final SessionValues valuesBefore = values;

    private Mark(Step step, Footprint footprint) {
      this.step = step;
      this.footprint = footprint;
      this.changes = !PinnedSnapshot.canRun(step.statements());
    }

    StepTrail trail() {
      return StepTrail.this;
    }

    /** Whole tables once others may have changed the keys that it has looked up. */
    Footprint footprint() {
      if (lookup != null && verificationsAtLookup != verifications) {
        Footprint wider = lookup.wholeTables();
        wider.add(footprint);
        footprint = wider;
        lookup = null;
      }
      return footprint;
    }

    boolean changes() {
      return changes;
    }

    /** Runs it again. */
    boolean showsSame(ScriptRunner runner) throws Dissolved, Interrupted {
      Script script = new Script(start.clockMillis(), start.seed(), valuesBefore);
      script.setStatementsRun(statementsBefore);
      return runner.firstDifference(List.of(step), script) < 0;
    }
  }

  private final TransactionStart start;
  private volatile List<Mark> marks = new ArrayList<>();
  private int statementsRun;
  private SessionValues values;

  /** The {@link Speculation#era} in which the steps were last known to show what they did. */
  private Object era;

  private int overtakings;
  private boolean proposed;

  /** How often they had to be verified because others may have changed their rows. */
  private int verifications;

  /** Of the step that comes next, or null. */
  private KeyLookup nextLookup;

  private int verificationsAtNextLookup;

  StepTrail(TransactionStart start) {
    this.start = start;
  }

  /** The rows of the next step were looked up just now. */
  void lookedUp(KeyLookup lookup) {
    nextLookup = lookup;
    verificationsAtNextLookup = verifications;
  }

  /** There is another step, which has left the script like this. */
  Mark add(Step step, Footprint footprint, Script script) {
    if (values == null) {
      values = script.valuesBefore();
    }
    Mark mark = new Mark(step, footprint);
    marks.add(mark);
    nextLookup = null;
    statementsRun = script.statementsRun();
    values = script.values();
    return mark;
  }

  List<Mark> marks() {
    return marks;
  }

  /** Whether it knows all of them. */
  boolean covers(List<Step> steps) {
    return marks.size() == steps.size();
  }

  /** Makes new surroundings as the steps have left them. */
  void passOver(Script script) {
    if (values != null) {
      script.setStatementsRun(statementsRun);
      script.setValues(values);
    }
  }

  /** All steps show at present what they did. */
  void verified(Object presentEra, Claims claims) {
    verifications += isVerified(presentEra, claims) ? 0 : 1;
    era = presentEra;
    overtakings = claims.overtakings;
  }

  /** Whether nobody can have changed its rows since then. */
  boolean isVerified(Object presentEra, Claims claims) {
    return isOf(presentEra) && overtakings == claims.overtakings;
  }

  boolean isOf(Object presentEra) {
    return era == presentEra;
  }

  /** Its transaction is given to the log: others may stand on its steps. */
  void propose() {
    proposed = true;
  }

  boolean isProposed() {
    return proposed;
  }

  /** Gives the memory of the steps back. For any thread. */
  void drop() {
    marks = new ArrayList<>();
  }
}
