package dev.lockstep.sql.translate.mode;

import dev.lockstep.sql.catalog.TableElements;
import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.runtime.value.TypeCheck;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.Words;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.BitSet;
import java.util.stream.IntStream;

/**
 * Rejects schema changes that would break views, triggers, CHECK constraints or indexes. In the
 * standard SQL mode, their SQL is rewritten for the types of the columns that it uses, and is
 * stored in that form. Those types must therefore not change, either through ALTER TABLE or by
 * replacing the table with another of the same name.
 */
final class Dependents {

  private final Connection connection;

  Dependents(Connection connection) {
    this.connection = connection;
  }

  /** Refuses to drop a table that a view reads, as PostgreSQL does. */
  void checkDrop(String table) throws StatementException, SQLException {
    for (StoredDefinition view : StoredDefinition.ofTypes(connection, "view")) {
      if (uses(view, table)) {
        throw refusal("drop table " + table, view.label());
      }
    }
  }

  /**
   * Refuses to create a table or view under a name that an existing view or trigger still refers
   * to. That view or trigger was rewritten for the column types of the dropped object, which may
   * differ from the new ones. Refusing the DROP instead would break tools that empty a schema by
   * dropping all views and then all tables, each in any order.
   */
  void checkNewName(String name) throws StatementException, SQLException {
    for (StoredDefinition user : StoredDefinition.ofTypes(connection, "view", "trigger")) {
      if (uses(user, name)) {
        throw refusal("define " + name + " anew", user.label());
      }
    }
  }

  /**
   * Refuses to change a column's type if a stored expression, such as one in a view, trigger or
   * index, was rewritten to rely on the current type.
   */
  void checkTypeChange(TableElements table, String column) throws StatementException, SQLException {
    String change = "change the type of " + table.name() + "." + column;
    for (StoredDefinition user : StoredDefinition.ofTypes(connection, "view", "trigger", "index")) {
      boolean related = SqlNames.same(user.table(), table.name()) || uses(user, table.name());
      if (related && dependsOn(user, column)) {
        throw refusal(change, user.label());
      }
    }
    for (TableElements.Clause clause : table.clauses()) {
      Words words = Words.of(table.words().text(clause.tokens()));
      boolean generated = clause.kind() == TableElements.Kind.GENERATED;
      boolean computes = !TypeCheck.isTypeCheck(words.sql()) && isRewritten(words);
      if (computes && (names(words, column) || (generated && clause.covers(column)))) {
        throw refusal(
            change,
            generated
                ? "the generated column " + clause.columns().get(0)
                : "the constraint " + (clause.name() == null ? words.sql() : clause.name()));
      }
    }
  }

  private static boolean dependsOn(StoredDefinition user, String column) {
    Words words = Words.of(user.sql());
    if (user.type().equals("index")) {
      return names(words, column) && (isRewritten(words) || hasArithmetic(words));
    }
    return names(words, column)
        || IntStream.range(1, words.size()).anyMatch(i -> takesAllColumns(words, i));
  }

  /**
   * Returns whether the SQL contains an arithmetic operator. Such SQL depends on its columns' types
   * even if it was never rewritten: arithmetic on integers needs no rewriting, but would need it if
   * a column became a decimal.
   */
  private static boolean hasArithmetic(Words words) {
    return IntStream.range(0, words.size())
        .anyMatch(i -> "+-*/%".chars().anyMatch(operator -> words.isSymbol(i, (char) operator)));
  }

  /**
   * Returns whether the token is the star of {@code SELECT *}, or the INTO of an INSERT without a
   * column list.
   */
  private static boolean takesAllColumns(Words words, int index) {
    return (words.isSymbol(index, '*')
            && (words.are(index + 1, "FROM") || words.isSymbol(index + 1, ',')))
        || (words.are(index, "INTO") && !words.isSymbol(index + 2, '('));
  }

  private static boolean names(Words words, String name) {
    return IntStream.range(0, words.size())
        .filter(i -> !isTablePosition(words, i))
        .anyMatch(i -> words.tokens().get(i).isName() && SqlNames.same(words.unquoted(i), name));
  }

  private static boolean isTablePosition(Words words, int index) {
    return words.isSymbol(index + 1, '.')
        || (index > 1 && words.are(index - 1, "FROM") && !words.are(index - 2, "DISTINCT"))
        || (index > 0 && words.isOneOf(index - 1, "JOIN", "INTO", "UPDATE"))
        || (index > 0
            && words.are(index - 1, "ON")
            && (words.isOneOf(index + 1, "BEGIN", "FOR", "WHEN")
                || words.isSymbol(index + 1, '(')));
  }

  /**
   * Returns whether the SQL may have been rewritten, that is, has a cast or a Lockstep function.
   */
  private static boolean isRewritten(Words words) {
    return names(words, "CAST") || SqlNames.lower(words.sql()).contains("lockstep_");
  }

  /**
   * Whether the SQL of a view or trigger ({@code user}) reads or writes a table with the given
   * name. Only the SQL text is examined, so the table need not exist.
   */
  private static boolean uses(StoredDefinition user, String table) {
    Words words = Words.of(user.sql());
    BitSet inFromAtDepth = new BitSet();
    int depth = 0;
    boolean expectsTable = false;
    boolean used = false;
    for (int i = 0; i < words.size(); i++) {
      int nameEnd = Math.max(words.afterName(i), i + 1);
      used |= expectsTable && SqlNames.same(words.unquoted(nameEnd - 1), table);
      if (words.isSymbol(i, '(')) {
        inFromAtDepth.set(++depth, expectsTable);
        continue;
      }
      boolean from = words.are(i, "FROM") && !words.are(i - 1, "DISTINCT");
      if (words.isSymbol(i, ')')) {
        depth--;
      } else if (from
          || words.isSymbol(i, ';')
          || words.isOneOf(i, "SELECT", "VALUES", "WHERE", "GROUP", "ORDER", "LIMIT")) {
        inFromAtDepth.set(depth, from);
      }
      expectsTable =
          from
              || words.isOneOf(i, "JOIN", "INTO", "UPDATE")
              || (i >= 2 && words.are(i - 2, "UPDATE", "OR"))
              || (words.isSymbol(i, ',') && inFromAtDepth.get(depth));
    }
    return used;
  }

  private static StatementException refusal(String change, String dependent) {
    return Refusal.of(
        SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
        "cannot "
            + change
            + ", because "
            + dependent
            + " depends on it; drop that first, and create it again afterwards");
  }
}
