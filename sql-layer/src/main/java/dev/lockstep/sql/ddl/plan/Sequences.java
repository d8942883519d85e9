package dev.lockstep.sql.ddl.plan;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.Sequence;
import dev.lockstep.sql.catalog.SequenceLimits;
import dev.lockstep.sql.catalog.SequenceNames;
import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.error.UntranslatableException;
import dev.lockstep.sql.runtime.stored.CounterUpdate;
import dev.lockstep.sql.runtime.stored.SequenceUpdate;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.SequenceOption;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Translates statements on sequences. A sequence is a one-row table holding the next value and the
 * increment, so it is replicated, copied and listed like any table. Hibernate emulates sequences in
 * the same way.
 */
public final class Sequences {
  private static final String NEXT = "next_val";
  private static final String INCREMENT = "increment_by";

  private Sequences() {}

  /** Translates {@code CREATE SEQUENCE [IF NOT EXISTS] name …}. */
  static List<String> create(String sql, Definition.CreateSequence create, Catalog catalog)
      throws UntranslatableException, SQLException {
    SequenceOptions options = SequenceOptions.of(create.options(), catalog);

    Definition.Head head = create.head();
    List<String> statements =
        statements(head.name().span().in(sql), head.ifNotExists(), options, catalog);
    return head.ifNotExists() && catalog.isUsed(head.name().name())
        ? statements.subList(0, 1)
        : statements;
  }

  /**
   * Returns the statements that create a sequence's table and insert its row.
   *
   * @param sequence the name as written in SQL
   */
  static List<String> statements(
      String sequence, boolean ifNotExists, SequenceOptions options, Catalog catalog) {
    return List.of(
        "CREATE TABLE %s%s %s"
            .formatted(
                ifNotExists ? "IF NOT EXISTS " : "",
                sequence,
                options.notes(catalog) + SequenceUpdate.COLUMNS),
        "INSERT INTO %s (%s, %s) SELECT %s, %s WHERE NOT EXISTS (SELECT 1 FROM %s)"
            .formatted(sequence, NEXT, INCREMENT, options.start(), options.increment(), sequence));
  }

  /** Translates {@code DROP SEQUENCE [IF EXISTS] name [IF EXISTS] [RESTRICT]}. */
  static List<String> drop(String sql, Definition.Drop drop, Catalog catalog)
      throws UntranslatableException, SQLException {

    if (drop.ifExists() && !catalog.isUsed(drop.name().name())) {
      // DROP TABLE would hit a table that another client creates under this name meanwhile.
      return List.of(AlterConditions.nothing(drop.name().name()));
    }
    SequenceNames.check(drop.name().name(), catalog);
    return List.of(
        "DROP TABLE " + (drop.ifExists() ? "IF EXISTS " : "") + drop.name().span().in(sql));
  }

  /** Translates {@code ALTER SEQUENCE name {RESTART WITH n | INCREMENT BY n} …}. */
  static List<String> alter(String sql, Definition.AlterSequence alter, Catalog catalog)
      throws UntranslatableException, StatementException, SQLException {
    if (catalog.convertsValues()) {
      return List.of(
          update(
              SequenceNames.require(alter.name().name(), catalog),
              alter.name().span().in(sql),
              alter.options(),
              catalog));
    }
    List<String> changes = new ArrayList<>();
    for (SequenceOption option : alter.options()) {
      boolean restarts = option.kind() == SequenceOption.Kind.RESTART;
      if (!restarts && option.kind() != SequenceOption.Kind.INCREMENT) {
        throw new UntranslatableException(
            option.kind().name().replace('_', ' ')
                + " in ALTER SEQUENCE; use RESTART WITH or INCREMENT BY");
      } else if (option.value() == null) {
        throw new UntranslatableException(option.kind() + " without a number");
      }
      long number = whole(option.value());
      if (!restarts && number == 0) {
        throw SequenceOptions.cannotCount();
      }
      changes.add((restarts ? NEXT : INCREMENT) + " = " + number);
    }
    if (changes.isEmpty()) {
      throw new InvalidStatementException(
          SqlState.SYNTAX_ERROR.code(), "ALTER SEQUENCE needs RESTART WITH or INCREMENT BY");
    }
    SequenceNames.check(alter.name().name(), catalog);
    return List.of("UPDATE " + alter.name().span().in(sql) + " SET " + String.join(", ", changes));
  }

  /** Translates the options of ALTER SEQUENCE in the standard mode. */
  private static String update(
      Sequence sequence, String table, List<SequenceOption> options, Catalog catalog)
      throws UntranslatableException {
    Long next = null;
    List<SequenceOption> others = new ArrayList<>();
    for (SequenceOption option : options) {
      if (option.kind() == SequenceOption.Kind.RESTART) {
        next = option.value() == null ? sequence.start() : whole(option.value());
      } else {
        others.add(option);
      }
    }
    SequenceOptions changed = SequenceOptions.of(others, sequence, catalog);
    SequenceLimits limits = changed.limits();
    if (next != null) {
      SequenceOptions.requireWithin(limits, "RESTART", next);
    }
    boolean hasStep = SequenceOptions.has(others, SequenceOption.Kind.INCREMENT);
    if (sequence.isCounter() || !(hasStep || limits.areEnforced())) {
      return next == null
          ? AlterConditions.nothing(sequence.isCounter() ? sequence.table() : sequence.name())
          : restart(sequence, table, next);
    }
    String step = hasStep ? Long.toString(changed.increment()) : INCREMENT;
    // A longer step counts from the last value, because Hibernate uses the numbers below a value.
    // A shorter one does not, because the next value may come from a RESTART.
    String moved =
        "iif(next_val <> %1$s AND %2$s / increment_by > 0, next_val - increment_by + %2$s, next_val)"
            .formatted(sequence.start(), step);
    String value =
        next != null ? next.toString() : limits.areEnforced() ? within(limits, moved, step) : moved;
    return "UPDATE %s SET %s = %s, %s = %s"
        .formatted(
            table,
            NEXT,
            value,
            INCREMENT,
            hasStep || !limits.areEnforced() ? step : stepFor(limits));
  }

  /** Returns SQL for the next value under new limits, which fails if the last one is outside. */
  private static String within(SequenceLimits limits, String next, String step) {
    String error =
        TableDefinition.error(
            SqlState.INVALID_PARAMETER_VALUE.code(),
            "the sequence's value must be between %s and %s; add RESTART WITH"
                .formatted(limits.min(), limits.max()));
    return ("CASE WHEN %1$s BETWEEN %2$s AND %3$s THEN %1$s"
            + " WHEN %4$s AND %1$s - %5$s BETWEEN %2$s AND %3$s THEN %6$s ELSE %7$s END")
        .formatted(
            next,
            limits.min(),
            limits.max(),
            limits.isBeyondEnd(next),
            "(" + step + ")",
            limits.cycles() ? limits.first() : next,
            error);
  }

  /** A sequence from before format 6 has not recorded its direction, so the row must confirm it. */
  private static String stepFor(SequenceLimits limits) {
    String error =
        TableDefinition.error(
            SqlState.NOT_SUPPORTED.code(),
            "to give this sequence limits, also repeat INCREMENT BY");
    return "iif(increment_by %s 0, increment_by, %s)"
        .formatted(limits.descends() ? "<" : ">", error);
  }

  private static String restart(Sequence sequence, String table, long next) {
    return sequence.isCounter()
        ? CounterUpdate.set(sequence.table(), Long.toString(next - 1))
        : "UPDATE " + table + " SET " + NEXT + " = " + next;
  }

  private static long whole(String number) throws InvalidStatementException {
    try {
      return Long.parseLong(number);
    } catch (NumberFormatException e) {
      throw SequenceOptions.cannotCount();
    }
  }
}
