package dev.lockstep.sql.ddl.handler;

import dev.lockstep.sql.catalog.Schema;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.catalog.SchemaObject.Kind;
import dev.lockstep.sql.catalog.SequenceLimits;
import dev.lockstep.sql.ddl.dependency.Workspace;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.SequenceUpdate;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Enforces the limits of sequences by triggers on their tables. So all that takes numbers runs the
 * same UPDATE for every sequence, and one without limits pays nothing.
 *
 * <p>An UPDATE that would take a number beyond the end fails. If it reserves a range that only ends
 * there, it is skipped, and the transaction takes its numbers one by one. A cycle begins again as
 * soon as its last number is taken.
 */
record LimitTriggers(Workspace workspace) {
  private static final Pattern OPTIONS = Pattern.compile("(?i)M(IN|AX)VALUE|CYCLE");

  /** Whether a definition may leave a sequence with limits, but without their triggers. */
  static boolean mayBeMissingAfter(String sql, StatementTree tree) {
    return tree instanceof Definition.AlterSequence || OPTIONS.matcher(sql).find();
  }

  void drop(String sequence) throws StatementException, SQLException {
    for (SchemaObject trigger : triggersOf(sequence, workspace.model())) {
      workspace.addVerbatim(trigger.stored().drop());
    }
  }

  void createMissing() throws StatementException, SQLException {
    Schema schema = workspace.model();
    for (SchemaObject sequence : schema.objects(Kind.SEQUENCE)) {
      SequenceLimits limits = sequence.limits();
      if (limits.areEnforced() && triggersOf(sequence.name(), schema).isEmpty()) {
        create(sequence, limits);
      }
    }
  }

  private void create(SchemaObject sequence, SequenceLimits limits)
      throws StatementException, SQLException {
    // The OID outlasts a rename, so a new sequence with the old name gets other triggers.
    String name = SequenceUpdate.LIMIT_PREFIX + sequence.oid();
    String table = Words.name(sequence.name());
    workspace.addVerbatim(
        ("CREATE TRIGGER %s_end BEFORE UPDATE ON %s WHEN %s BEGIN"
                + " SELECT iif(%s, lockstep_error(%s), RAISE(IGNORE)); END")
            .formatted(
                name,
                table,
                limits.isBeyondEnd("new.next_val - new.increment_by"),
                limits.isBeyondEnd("old.next_val"),
                Words.string(SequenceUpdate.AT_ITS_END)));
    if (limits.cycles()) {
      // With a second scan, the UPDATE would count as slow, and the leader would reserve no
      // numbers.
      workspace.addVerbatim(
          ("CREATE TRIGGER %s_cycle AFTER UPDATE ON %s WHEN %s BEGIN"
                  + " UPDATE %2$s SET next_val = %s WHERE rowid = new.rowid; END")
              .formatted(name, table, limits.isBeyondEnd("new.next_val"), limits.first()));
    }
  }

  private static List<SchemaObject> triggersOf(String sequence, Schema schema) {
    return schema.objects(Kind.LIMIT_TRIGGER).stream()
        .filter(trigger -> SqlNames.same(trigger.stored().table(), sequence))
        .toList();
  }
}
