package dev.lockstep.cli.importer.foreign;

import dev.lockstep.cli.importer.core.Counter;
import dev.lockstep.cli.importer.core.ImportException;
import dev.lockstep.cli.importer.core.ImportReport;
import dev.lockstep.cli.importer.dialect.DumpName;
import dev.lockstep.cli.importer.dialect.DumpTokens;
import java.util.List;

/** A sequence of a dump, or the counter of an identity or AUTO_INCREMENT column. */
final class DumpSequence extends DumpRelation {
  /**
   * A MAXVALUE at least this large counts as no limit, because it only restates the range of an
   * integer type.
   */
  private static final long NO_LIMIT = Integer.MAX_VALUE;

  long next = 1;
  long increment = 1;

  /**
   * Whether the dump creates this sequence explicitly with CREATE SEQUENCE, in which case
   * applications may refer to it by name.
   */
  boolean isDeclared;

  /** The table whose AUTOINCREMENT key replaces the sequence, or null. */
  DumpTable identityOf;

  /**
   * Whether the value in {@link #next} has already been used. For example, {@code setval('s', 5)}
   * marks 5 as used.
   */
  private boolean isTaken;

  DumpSequence(DumpName name) {
    super(name);
  }

  /** Reads the options of CREATE SEQUENCE, ALTER SEQUENCE or an identity column. */
  void readOptions(DumpTokens options, ImportReport report) throws ImportException {
    while (!options.isEnd()) {
      if (options.skipAny("START", "RESTART")) {
        options.skipAny("WITH", "=");
        setValue(options.isEnd() ? 1 : options.integer(), false);
      } else if (options.skip("INCREMENT")) {
        options.skipAny("BY", "=");
        increment = options.integer();
      } else if (options.skip("CYCLE")
          || options.skip("MAXVALUE") && options.integer() < NO_LIMIT
          || increment < 0 && options.skip("MINVALUE")) {
        report.leftOut("the limit or CYCLE of sequence " + name);
      } else {
        options.skip("NO");
        options.name();
      }
    }
  }

  void setValue(long value, boolean isValueTaken) {
    next = value;
    isTaken = isValueTaken;
  }

  /** Returns the last value that this sequence has generated, assuming an increment of 1. */
  long last() {
    return isTaken ? next : next - 1;
  }

  /** The statements that create the sequence if necessary, and set its next number. */
  List<String> statements() {
    if (identityOf != null) {
      return last() > 0 ? new Counter(identityOf.targetName, last()).statements() : List.of();
    }
    if (isExisting) {
      return List.of(
          "UPDATE "
              + quotedName()
              + " SET next_val = "
              + next
              + (isTaken ? " + increment_by" : ""));
    }
    // Lockstep stores a sequence as a one-row table. Create the same table as CREATE SEQUENCE
    // would.
    return List.of(
        "CREATE TABLE %s (next_val BIGINT NOT NULL, increment_by BIGINT NOT NULL)"
            .formatted(quotedName()),
        "INSERT INTO %s VALUES (%s + %s, %s)"
            .formatted(quotedName(), next, isTaken ? increment : 0, increment));
  }
}
