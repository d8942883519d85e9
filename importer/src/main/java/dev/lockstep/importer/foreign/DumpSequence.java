package dev.lockstep.importer.foreign;

import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.core.ImportReport;
import dev.lockstep.importer.dialect.DumpName;
import dev.lockstep.importer.shared.Counter;
import dev.lockstep.sql.syntax.Clause;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.SequenceOption;
import dev.lockstep.sql.syntax.Unparsed;
import java.util.List;
import java.util.stream.Collectors;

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

  /**
   * Returns the name in the first argument of nextval or setval, which is a string in PostgreSQL
   * and an identifier in MariaDB.
   */
  static DumpName nameIn(Expression argument) {
    Expression name = DumpExpression.uncast(argument);
    // Drop the database qualifier, which MariaDB writes here but not in the dump's CREATE SEQUENCE.
    return name.form() == Form.STRING ? DumpName.parse(name.name()) : new DumpName("", name.name());
  }

  /** Applies the options of CREATE SEQUENCE, ALTER SEQUENCE or an identity column. */
  void apply(List<SequenceOption> options, List<Clause> clauses, ImportReport report)
      throws ImportException {

    boolean isLimited = false;
    for (SequenceOption option : options) {
      switch (option.kind()) {
        case START -> setValue(number(option), false);
        case RESTART -> setValue(option.value() == null ? 1 : number(option), false);
        case INCREMENT -> increment = number(option);
        case MAXVALUE -> isLimited |= number(option) < NO_LIMIT;
        case MINVALUE -> isLimited |= increment < 0;
        case CYCLE -> isLimited = true;
        default -> {
          // The other options do not affect the numbers.
        }
      }
    }
    if (isLimited) {
      report.leftOut("the limit or CYCLE of sequence " + name);
    }
    String unknown =
        clauses.stream()
            .filter(Unparsed.class::isInstance)
            .map(clause -> ((Unparsed) clause).text())
            .collect(Collectors.joining(" "));
    if (!unknown.isEmpty()) {
      report.leftOut(unknown + " of sequence " + name);
    }
  }

  private static long number(SequenceOption option) throws ImportException {
    try {
      return Long.parseLong(option.value());
    } catch (NumberFormatException e) {
      throw new ImportException("expected a whole number of 64 bits after " + option.kind(), e);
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
