package dev.lockstep.sql.catalog;

import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.function.NextValueFunction;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Finds the sequences that statements name. A name must be a constant, because the SQL that uses a
 * {@link Sequence} depends on how that is stored.
 */
public final class SequenceNames {
  private static final String SERIAL_SEQUENCE = "pg_get_serial_sequence";

  private static final Set<String> TAKE_RELATIONS =
      Set.of("nextval", "currval", "setval", SERIAL_SEQUENCE);

  private SequenceNames() {}

  /** Whether the first argument of a function is the name of a sequence or of its table. */
  public static boolean takesRelation(String function) {
    return TAKE_RELATIONS.contains(SqlNames.lower(function));
  }

  /** Returns a sequence of the standard mode, or throws. */
  public static Sequence require(String name, Catalog catalog)
      throws StatementException, SQLException {
    if (counter(name, catalog) == null) {
      try {
        check(name, catalog);
      } catch (InvalidStatementException e) {
        throw Refusal.of(e.sqlState(), e.getMessage());
      }
    }
    // A client's own table with the right columns serves as a sequence too.
    return Objects.requireNonNullElse(
        catalog.sequences().find(name), new Sequence(name, null, null, false, 1));
  }

  /** Throws unless an ordinary table has this column. */
  public static void requireColumn(String table, String column, Catalog catalog)
      throws StatementException, SQLException {
    if (!catalog.isTable(table)) {
      throw Refusal.of(SqlState.UNDEFINED_TABLE, "no such table: " + table);
    } else if (catalog.table(table).column(column) == null) {
      throw Refusal.of(SqlState.UNDEFINED_COLUMN, "no such column: " + table + "." + column);
    }
  }

  /** Throws unless a sequence has this name. */
  public static void check(String name, Catalog catalog)
      throws InvalidStatementException, SQLException {
    List<CatalogTable.Column> columns = catalog.columnsOf(name);
    if (columns.isEmpty()) {
      throw new InvalidStatementException(
          SqlState.UNDEFINED_TABLE.code(), "no such sequence: " + name);
    }
    if (columns.size() != 2
        || !SqlNames.same("next_val", columns.get(0).name())
        || !SqlNames.same("increment_by", columns.get(1).name())) {
      throw new InvalidStatementException(
          SqlState.WRONG_OBJECT_TYPE.code(), name + " is not a sequence");
    }
  }

  /** Returns the sequence that a call names first, or null for a column that has none. */
  public static Sequence argumentOf(Expression call, Catalog catalog)
      throws StatementException, SQLException {
    checkSchema(uncast(call.operand(0)));
    String name = nameIn(call.operand(0), catalog);
    requireConstant(call);
    return name == null ? null : require(name, catalog);
  }

  /** Throws if a call computes the name of its sequence. */
  public static void requireConstant(Expression call) throws StatementException {
    Expression name = uncast(call.operand(0));
    if (name.form() != Form.STRING && !name.isCallOf(SERIAL_SEQUENCE)) {
      throw needsConstants(call);
    }
  }

  /** Returns the counter that goes by a name, or null. A table of that name hides the counter. */
  public static Sequence counter(String name, Catalog catalog) throws SQLException {
    return name == null || catalog.table(name) != null ? null : catalog.sequences().find(name);
  }

  /** Returns the sequence whose next value the node takes, or null. */
  public static String takenBy(Expression node, Catalog catalog)
      throws StatementException, SQLException {
    if (node.form() == Form.NEXT_VALUE) {
      return node.name();
    }
    return node.isCallOf("nextval") && node.operands().size() == 1 && node.clauses().isEmpty()
        ? nameIn(node.operand(0), catalog)
        : null;
  }

  /** Returns the name that a literal or {@code pg_get_serial_sequence()} gives, or null. */
  public static String nameIn(Expression argument, Catalog catalog)
      throws StatementException, SQLException {
    Expression value = uncast(argument);
    if (!value.isCallOf(SERIAL_SEQUENCE)) {
      if (catalog.convertsValues()) {
        checkSchema(value);
      }
      return value.form() == Form.STRING ? NextValueFunction.sequence(value.name()) : null;
    }
    requireArguments(value, 2, 2);
    String table = nameIn(value.operand(0), catalog);
    Expression column = uncast(value.operand(1));
    if (table == null || column.form() != Form.STRING) {
      throw needsConstants(value);
    }
    requireColumn(table, column.name(), catalog);
    Sequence owned = catalog.sequences().ownedBy(table, column.name());
    return owned == null ? null : owned.name();
  }

  /** In SQLite's kind, {@code nextval()} ignores an unknown schema. */
  private static void checkSchema(Expression literal) throws StatementException {
    Words name = Words.of(literal.name());
    if (name.afterName(0) == 3
        && !Set.of("public", "main").contains(SqlNames.lower(name.unquoted(0)))) {
      throw Refusal.of(SqlState.INVALID_SCHEMA_NAME, "no such schema: " + name.unquoted(0))
          .at(literal.span());
    }
  }

  private static Expression uncast(Expression value) {
    return switch (value.form()) {
      case GROUP, CAST, POSTFIX_CAST -> uncast(value.operand(0));
      default -> value;
    };
  }

  public static void requireArguments(Expression call, int min, int max) throws StatementException {
    if (call.operands().size() < min || call.operands().size() > max) {
      throw Refusal.of(
              SqlState.UNDEFINED_FUNCTION,
              "wrong number of arguments to function " + call.name() + "()")
          .at(call.span());
    }
  }

  private static StatementException needsConstants(Expression call) {
    return Refusal.unsupported(call.name() + "() needs names that are written as literals")
        .at(call.span());
  }
}
