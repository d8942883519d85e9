package dev.lockstep.server.execute;

import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.StatementCommand.Kind;
import dev.lockstep.server.command.TransactionCommand;
import dev.lockstep.server.command.TransactionCommand.Step;
import dev.lockstep.sql.TableUse;
import java.sql.SQLException;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds the steps of a script that need not be run to be certified: queries of tables that nobody
 * has written since they were run, nor the script itself before them. On equal tables, with the
 * script's clock and seed, they show the same. A step of several statements is always run: where it
 * failed, and so the number of the next statement, is not known otherwise. Each replica decides by
 * what it remembers, and may run what another one passes over.
 */
public final class UnchangedReads {
  private final RecentChanges changes;

  /** Told of each step that is passed over. */
  private final Runnable skipped;

  /** Root pages of what was written. */
  private final Set<Integer> written;

  /** Whether it can be told what was written. */
  private boolean known = true;

  private UnchangedReads(RecentChanges changes, Set<Integer> written, Runnable skipped) {
    this.changes = changes;
    this.written = written;
    this.skipped = skipped;
  }

  /**
   * @return null if there are none. Without foreign keys nothing is looked at: what is remembered
   *     of a text would lack the tables that they change.
   */
  public static UnchangedReads of(
      TransactionCommand command, RecentChanges changes, Runnable skipped) throws SQLException {
    if (command.seenIndex() == 0
        || !command.foreignKeys()
        || Script.containsDefinition(command)
        || !reads(command)) {
      return null;
    }
    Set<Integer> written = new HashSet<>();
    return changes.collectSince(command.seenIndex(), written)
        ? new UnchangedReads(changes, written, skipped)
        : null;
  }

  private static boolean reads(TransactionCommand command) {
    for (Step step : command.steps()) {
      if (isQuery(step.statements())) {
        return true;
      }
    }
    return false;
  }

  /**
   * Whether replicas of all versions count the statements of a script alike when some pass over its
   * reads: older ones took all statements of a step for executed, also behind one that failed.
   */
  public static boolean areCountedAlike(List<Step> steps) {
    for (Step step : steps) {
      if (!Script.countsAlways(step.statements()) && isQuery(step.statements())) {
        return false;
      }
    }
    return true;
  }

  private static boolean isQuery(List<StatementCommand> statements) {
    for (StatementCommand statement : statements) {
      if (statement.kind() != Kind.QUERY) {
        return false;
      }
    }
    return true;
  }

  /** Whether the step need not be run. To be asked once for each step, in their order. */
  boolean covers(Step step) throws SQLException {
    if (!known) {
      return false;
    }
    boolean query = isQuery(step.statements());
    boolean same = query && Script.countsAlways(step.statements());
    for (StatementCommand statement : step.statements()) {
      if (statement.kind() == Kind.SAVEPOINT) {
        continue;
      }
      TableUse use = changes.uses().of(statement.call().sql());
      if (use == null) {
        known = query;
        return false;
      }
      same &= use.repeatable() && Collections.disjoint(use.reads(), written);
      written.addAll(use.writes());
    }
    if (same) {
      skipped.run();
    }
    return same;
  }
}
