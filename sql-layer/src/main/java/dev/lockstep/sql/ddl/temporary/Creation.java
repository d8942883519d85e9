package dev.lockstep.sql.ddl.temporary;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import dev.lockstep.sql.syntax.text.Words.Range;
import java.util.List;

/**
 * The clauses of a CREATE TABLE or CREATE VIEW that decide how long the object lives. They are read
 * from the tokens, because SQLite's mode also runs what our parser cannot read. A missing clause is
 * an empty range.
 */
record Creation(
    Words words,
    Range orReplace,
    Range temporary,
    Range ifNotExists,
    Range schema,
    Range onCommit) {

  /** Returns null for any other statement. */
  static Creation of(Words words) {
    Range orReplace = optional(words, 1, "OR", "REPLACE");
    int keyword = orReplace.end() + (words.isOneOf(orReplace.end(), "LOCAL", "GLOBAL") ? 1 : 0);
    int kind = words.isOneOf(keyword, "TEMP", "TEMPORARY") ? keyword + 1 : orReplace.end();
    Range ifNotExists = optional(words, kind + 1, "IF", "NOT", "EXISTS");
    int name = ifNotExists.end() + (words.isSymbol(ifNotExists.end() + 1, '.') ? 2 : 0);
    if (!words.are(0, "CREATE") || !words.isOneOf(kind, "TABLE", "VIEW") || name >= words.size()) {
      return null;
    }
    return new Creation(
        words,
        orReplace,
        new Range(orReplace.end(), kind),
        ifNotExists,
        new Range(ifNotExists.end(), name),
        onCommit(words, name + 1));
  }

  private static Range optional(Words words, int at, String... clause) {
    return new Range(at, words.are(at, clause) ? at + clause.length : at);
  }

  private static Range onCommit(Words words, int afterName) {
    for (int i = afterName; i < words.size() && !words.are(i, "AS"); i++) {
      if (words.isSymbol(i, '(')) {
        i = words.close(i);
      } else if (words.are(i, "ON", "COMMIT", "DROP")) {
        return new Range(i, i + 3);
      } else if (words.are(i, "ON", "COMMIT", "PRESERVE", "ROWS")
          || words.are(i, "ON", "COMMIT", "DELETE", "ROWS")) {
        return new Range(i, i + 4);
      }
    }
    return new Range(0, 0);
  }

  /** Returns the object's name in lower case. */
  String name() {
    return SqlNames.lower(words.unquoted(schema.end()));
  }

  boolean isView() {
    return words.are(temporary.end(), "VIEW");
  }

  boolean isTemporary() {
    return temporary.size() > 0 || Qualifiers.isTemporary(words, schema.begin());
  }

  boolean dropsOnCommit() {
    return words.contains(onCommit, "DROP");
  }

  void check() throws StatementException {
    if (onCommit.size() > 0 && (!isTemporary() || isView())) {
      throw Refusal.of(
          SqlState.INVALID_TABLE_DEFINITION, "ON COMMIT can only be used on temporary tables");
    }
    if (isTemporary() && schema.size() > 0 && !Qualifiers.isTemporary(words, schema.begin())) {
      throw Refusal.of(
          SqlState.INVALID_TABLE_DEFINITION,
          "cannot create a temporary object in the schema " + words.unquoted(schema.begin()));
    }
  }

  /** Returns the statement for an ordinary object. */
  String ordinary() {
    return without(List.of(temporary, schema, onCommit));
  }

  /** Like {@link #ordinary}, but the statement fails if the name is in use. */
  String unconditional() {
    return without(List.of(orReplace, temporary, ifNotExists, schema, onCommit));
  }

  /** Overwrites clauses with spaces, which keeps the positions of errors. */
  private String without(List<Range> clauses) {
    return words
        .replaceEach(i ->
            clauses.stream().anyMatch(clause -> clause.contains(i))
                ? " ".repeat(words.text(i, i + 1).length())
                : null)
        .stripTrailing();
  }
}
