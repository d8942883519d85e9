package dev.lockstep.server.transaction.rows;

import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.NumberRange;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.protocol.WireWriter;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.Digest;
import dev.lockstep.server.command.SessionContext;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.TransactionCommand.Step;
import dev.lockstep.server.execute.RowStorer;
import dev.lockstep.server.transaction.script.RowKey;
import dev.lockstep.sql.facts.rows.RowLayout;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Turns the changed rows of one step into the statements that {@link RowStorer} runs. */
final class RowStatements {
  /** An upper bound for the encoded size of a step without its statements. */
  private static final int STEP_BYTES = Digest.BYTES + 3;

  /**
   * A row before and after a change.
   *
   * @param before null for an insert
   * @param after null for a deletion
   */
  record Transition(RowLayout layout, RowKey key, Object[] before, Object[] after) {}

  private final List<Step> steps = new ArrayList<>(1);
  private final List<StatementCommand> statements = new ArrayList<>(1);

  /** Lets equal texts share their memory, and their bytes in the entry. */
  private final Map<String, String> texts;

  private SessionContext session = SessionContext.NONE;
  private boolean isPlain = true;
  private long changes;
  private long bytes;

  // The statement that is being filled.
  private String sql;
  private List<Object[]> rows = new ArrayList<>(1);
  private RowKey firstKey;

  RowStatements(Map<String, String> texts) {
    this.texts = texts;
  }

  /**
   * Adds the rows of one execution.
   *
   * @param count its number of changes, with those that later ones have made void
   */
  void add(StatementCommand origin, List<Transition> transitions, int count) {
    if (!origin.session().equals(session)) {
      endStep();
      session = origin.session();
    }
    isPlain &= origin.plain();
    changes += count;
    for (Transition row : SelfReferences.inOrder(transitions)) {
      add(row);
    }
  }

  private void add(Transition row) {
    if (row.after == null) {
      add(row.layout.delete(), row.key, new Object[1]);
    } else if (row.before == null) {
      add(row.layout.insert(), row.key, row.after);
    } else {
      BitSet changed = new BitSet();
      List<Object> values = new ArrayList<>();
      values.add(null);
      for (int i = 1; i < row.after.length; i++) {
        if (i < row.before.length && Objects.deepEquals(row.before[i], row.after[i])) {
          // Lets the versions of a row share the memory of its values.
          row.after[i] = row.before[i];
        } else {
          changed.set(i);
          values.add(row.after[i]);
        }
      }
      add(row.layout.update(changed), row.key, values.toArray());
    }
  }

  private void add(String text, RowKey key, Object[] values) {
    boolean continues =
        text.equals(sql)
            && rows.size() < Limits.BATCH_ROWS_MAX
            && key.isNew() == firstKey.isNew()
            && (!key.isNew() || key.id() == firstKey.id() + rows.size());
    if (!continues) {
      endStatement();
      sql = text;
      firstKey = key;
    }
    values[0] = key.isNew() ? null : Long.valueOf(key.id());
    rows.add(values);
  }

  /** Adds a statement that changes the queue of deferred triggers. */
  void addQueuing(StatementCall call, long count) {
    endStatement();
    changes += count;
    append(call, List.of());
  }

  private void endStatement() {
    if (sql != null) {
      append(
          new StatementCall(sql, rows),
          firstKey.isNew()
              ? List.of(new NumberRange("", firstKey.id(), 1, rows.size()))
              : List.of());
      sql = null;
      rows = new ArrayList<>(1);
    }
  }

  private void append(StatementCall call, List<NumberRange> newRows) {
    String known = texts.putIfAbsent(call.sql(), call.sql());
    StatementCommand statement =
        new StatementCommand(
            known == null ? call : call.withSql(known),
            StatementCommand.Kind.CHANGE,
            StatementCommand.Rows.NONE,
            0,
            statements.isEmpty() ? session : SessionContext.NONE,
            newRows,
            0,
            isPlain);
    statements.add(statement);
    bytes += WireWriter.sizeOf(statement::encode, Command.BYTES_MAX);
    bytes -= known == null ? 0 : call.bytesSavedByReference();
  }

  private void endStep() {
    endStatement();
    if (!statements.isEmpty()) {
      steps.add(new Step(statements, RowStorer.digestOf(changes)));
      bytes += STEP_BYTES;
      statements.clear();
      changes = 0;
    }
  }

  /** Returns the steps for the log, or null if one has too many statements. */
  List<Step> finish() {
    endStep();
    return steps.stream().allMatch(step -> step.statements().size() <= Limits.STATEMENTS_MAX)
        ? steps
        : null;
  }

  /** Returns an upper bound for the encoded size of the steps. */
  long bytes() {
    return bytes;
  }
}
