package dev.lockstep.sql.translate.ddl;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.error.InvalidStatementException;
import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.error.UntranslatableException;
import dev.lockstep.sql.runtime.stored.SequenceUpdate;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.SequenceOption;
import dev.lockstep.sql.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Translates statements on sequences. A sequence is a one-row table holding the next value and the
 * increment, so it is replicated, copied and listed like any table. Hibernate emulates sequences in
 * the same way.
 */
final class Sequences {
  private static final String NEXT = "next_val";
  private static final String INCREMENT = "increment_by";

  private Sequences() {}

  /** Translates {@code CREATE SEQUENCE [IF NOT EXISTS] name …}. */
  static List<String> create(String sql, Definition.CreateSequence create, Catalog catalog)
      throws UntranslatableException, SQLException {
    SequenceOptions options = SequenceOptions.of(create.options());

    Definition.Head head = create.head();
    List<String> statements = statements(head.name().span().in(sql), head.ifNotExists(), options);
    return head.ifNotExists() && catalog.isUsed(head.name().name())
        ? statements.subList(0, 1)
        : statements;
  }

  /**
   * Returns the statements that create a sequence's table and insert its row.
   *
   * @param sequence the name as written in SQL
   */
  static List<String> statements(String sequence, boolean ifNotExists, SequenceOptions options) {
    return List.of(
        "CREATE TABLE %s%s %s"
            .formatted(ifNotExists ? "IF NOT EXISTS " : "", sequence, SequenceUpdate.COLUMNS),
        "INSERT INTO %s (%s, %s) SELECT %d, %d WHERE NOT EXISTS (SELECT 1 FROM %s)"
            .formatted(sequence, NEXT, INCREMENT, options.start(), options.increment(), sequence));
  }

  /** Translates {@code DROP SEQUENCE [IF EXISTS] name [IF EXISTS] [RESTRICT]}. */
  static List<String> drop(String sql, Definition.Drop drop, Catalog catalog)
      throws UntranslatableException, SQLException {

    if (drop.ifExists() && !catalog.isUsed(drop.name().name())) {
      // DROP TABLE would hit a table that another client creates under this name meanwhile.
      return List.of(AlterConditions.nothing(drop.name().name()));
    }
    check(drop.name().name(), catalog);
    return List.of(
        "DROP TABLE " + (drop.ifExists() ? "IF EXISTS " : "") + drop.name().span().in(sql));
  }

  /** Translates {@code ALTER SEQUENCE name {RESTART WITH n | INCREMENT BY n} …}. */
  static List<String> alter(String sql, Definition.AlterSequence alter, Catalog catalog)
      throws UntranslatableException, SQLException {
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
    check(alter.name().name(), catalog);
    return List.of("UPDATE " + alter.name().span().in(sql) + " SET " + String.join(", ", changes));
  }

  private static long whole(String number) throws InvalidStatementException {
    try {
      return Long.parseLong(number);
    } catch (NumberFormatException e) {
      throw SequenceOptions.cannotCount();
    }
  }

  /** Throws unless a sequence has this name. */
  static void check(String name, Catalog catalog) throws InvalidStatementException, SQLException {
    List<CatalogTable.Column> columns = catalog.columnsOf(name);
    if (columns.isEmpty()) {
      throw new InvalidStatementException(
          SqlState.UNDEFINED_TABLE.code(), "no such sequence: " + name);
    }
    if (columns.size() != 2
        || !SqlNames.same(NEXT, columns.get(0).name())
        || !SqlNames.same(INCREMENT, columns.get(1).name())) {
      throw new InvalidStatementException(
          SqlState.WRONG_OBJECT_TYPE.code(), name + " is not a sequence");
    }
  }
}
