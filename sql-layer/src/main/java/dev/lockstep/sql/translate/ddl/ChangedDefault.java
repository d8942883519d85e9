package dev.lockstep.sql.translate.ddl;

import dev.lockstep.sql.catalog.SchemaReader;
import dev.lockstep.sql.catalog.TableElements;
import dev.lockstep.sql.error.InvalidStatementException;
import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.text.SqlToken;
import dev.lockstep.sql.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Translates {@code ALTER TABLE … ALTER COLUMN … SET DEFAULT} and {@code DROP DEFAULT}. Rows that
 * were inserted before an ADD COLUMN store no value for that column, and SQLite returns the current
 * default for them. To preserve those values, all rows are rewritten before the default changes.
 */
final class ChangedDefault {
  private final Words table;
  private final Words.Range column;

  private ChangedDefault(Words table, Words.Range column) {
    this.table = table;
    this.column = column;
  }

  /**
   * Returns the equivalent SQLite statements, or null if the statement does not change a default.
   */
  static List<String> translate(Words words, SchemaReader schema)
      throws InvalidStatementException, SQLException {
    int alter = words.afterName(2);
    int name = words.are(alter + 1, "COLUMN") ? alter + 2 : alter + 1;
    boolean sets = words.are(name + 1, "SET", "DEFAULT") && words.size() > name + 3;
    boolean drops = words.are(name + 1, "DROP", "DEFAULT") && words.size() == name + 3;
    if (!words.are(1, "TABLE") || !words.are(alter, "ALTER") || !sets && !drops) {
      return null;
    }
    TableDefinition present = schema.requireDefinition(words.unquoted(alter - 1));
    TableElements table = new TableElements(present.sql());
    return new ChangedDefault(table.words(), table.column(words.unquoted(name)).tokens())
        .statements(sets ? value(words, name + 3) : "", present, schema);
  }

  /** Returns the DEFAULT clause. SQLite requires parentheses around anything but a literal. */
  private static String value(Words words, int begin) throws InvalidStatementException {
    String value = words.text(begin, words.size());
    Words enclosed = Words.of("(" + value + ")");
    if (enclosed.close(0) != enclosed.size() - 1) {
      throw new InvalidStatementException(
          SqlState.SYNTAX_ERROR.code(), "the parentheses of the default do not match");
    }
    boolean plain = literalEnd(words, begin) == words.size();
    return " DEFAULT " + (plain ? value : "(" + value + ")");
  }

  /** Returns the index after a literal or a parenthesized expression. */
  private static int literalEnd(Words words, int begin) {
    if (words.isSymbol(begin, '(')) {
      return words.close(begin) + 1;
    }
    boolean signed = words.isSymbol(begin, '-') || words.isSymbol(begin, '+');
    boolean literal =
        !words.is(begin, SqlToken.Type.WORD)
            || words.isOneOf(begin, "NULL", "TRUE", "FALSE")
            || words.isOneOf(begin, "CURRENT_TIMESTAMP", "CURRENT_DATE", "CURRENT_TIME");
    return signed ? begin + 2 : literal ? begin + 1 : begin;
  }

  private List<String> statements(String value, TableDefinition present, SchemaReader schema)
      throws InvalidStatementException, SQLException {
    present.checkSyntax(changed(value), schema);
    String changed = schema.typing().typed(changed(value));
    present.checkSyntax(changed, schema);
    List<String> statements = new ArrayList<>(present.requireUnchanged(schema));
    if (changed.equals(present.sql())) {
      return statements;
    }
    List<SchemaReader.SchemaObject> triggers = schema.triggers(present.name());
    triggers.forEach(trigger -> statements.add(trigger.drop()));
    String name = Words.name(table.unquoted(column.begin()));
    statements.add("UPDATE " + Words.name(present.name()) + " SET " + name + " = " + name);
    triggers.forEach(trigger -> statements.add(trigger.sql()));
    statements.addAll(present.replacedBy(changed));
    return statements;
  }

  /** Returns the table's definition with the column's DEFAULT clause replaced by {@code value}. */
  private String changed(String value) throws InvalidStatementException {
    int begin = column.begin() + 1;
    // Find the column's DEFAULT clause. The DEFAULT in a foreign key's ON DELETE SET DEFAULT or ON
    // UPDATE SET DEFAULT does not count.
    while (begin < column.end() && (!table.are(begin, "DEFAULT") || table.are(begin - 1, "SET"))) {
      begin = table.isSymbol(begin, '(') ? table.close(begin) + 1 : begin + 1;
    }
    boolean has = begin < column.end();
    int before = CommentOn.endOfComment(table.sql(), table.tokens().get(begin - 1).end());
    int after = has ? table.tokens().get(defaultEnd(begin + 1) - 1).end() : before;
    // A word may follow directly, as in DEFAULT(0)NOT NULL.
    String gap = Character.isLetter(table.sql().charAt(after)) ? " " : "";
    String head = table.sql().substring(0, before);
    String tail = gap + table.sql().substring(after);
    // SQLite accepts several defaults, and uses the last.
    TableElements rest = new TableElements(head + tail);
    String name = table.unquoted(column.begin());
    return has && rest.clause(TableElements.Kind.DEFAULT, name) != null
        ? new ChangedDefault(rest.words(), rest.column(name).tokens()).changed(value)
        : head + value + tail;
  }

  /**
   * Returns the index of the token after the column default that starts at {@code begin}. Besides a
   * literal or a parenthesized expression, SQLite accepts a single unquoted word as a default.
   */
  private int defaultEnd(int begin) {
    return Math.max(literalEnd(table, begin), begin + 1);
  }
}
