package dev.lockstep.sql.translate.ddl;

import dev.lockstep.sql.catalog.SchemaReader;
import dev.lockstep.sql.catalog.TableElements;
import dev.lockstep.sql.error.InvalidStatementException;
import dev.lockstep.sql.error.UntranslatableException;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Translates libSQL's {@code ALTER TABLE … ALTER COLUMN name TO name definition}, which replaces a
 * column's whole definition. libSQL only changes the stored text. Here the table is rebuilt, so its
 * rows must satisfy the new definition.
 */
final class RedefinedColumn {
  private final TableDefinition present;
  private final String column;
  private final TableElements before;
  private final TableElements after;
  private final SchemaReader schema;

  private RedefinedColumn(String table, String column, String definition, SchemaReader schema)
      throws InvalidStatementException, SQLException {
    this.present = schema.requireDefinition(table);
    this.column = column;
    this.schema = schema;
    this.before = new TableElements(present.sql());
    Words.Range old = before.column(column).tokens();
    String name = before.words().text(old.begin(), old.begin() + 1);
    String changed = before.words().replace(old, name + " " + definition);
    present.checkSyntax(changed, schema);
    this.after = new TableElements(changed);
  }

  /** Returns the equivalent SQLite statements, or null if the statement has another form. */
  static List<String> translate(Words words, SchemaReader schema)
      throws UntranslatableException, SQLException {
    int alter = words.afterName(2);
    int to = alter + 3;
    if (!words.are(1, "TABLE")
        || !words.are(alter, "ALTER", "COLUMN")
        || !words.are(to, "TO")
        || words.afterName(to + 1) != to + 2) {
      return null;
    }
    String column = words.unquoted(to - 1);
    if (!SqlNames.same(column, words.unquoted(to + 1))) {
      throw new UntranslatableException("another name after TO; use RENAME COLUMN");
    }
    String definition = words.text(to + 2, words.size());
    return isOneItem(definition)
        ? new RedefinedColumn(words.unquoted(alter - 1), column, definition, schema).statements()
        : null;
  }

  private static boolean isOneItem(String definition) {
    Words list = Words.of("(" + definition + ")");
    return list.close(0) == list.size() - 1 && list.items(1, list.size() - 1).size() == 1;
  }

  private List<String> statements() throws UntranslatableException, SQLException {
    checkSupported();
    String changed = after.words().sql();
    TableRebuild rebuild = new TableRebuild(present, changed, schema);
    // A needless check can fail, because drizzle-kit drops the parents' unique indexes beforehand.
    if (changesType() || mayAffectForeignKeys(before) || mayAffectForeignKeys(after)) {
      rebuild.checkForeignKeysOf(column);
    }
    // Only the first statement goes through the analyzer, so it must contain the new definition.
    String probe = schema.scratchName(present.name() + "_probe");
    List<String> statements = new ArrayList<>();
    statements.add(new TableDefinition(present.name(), changed).renamed(probe));
    statements.add("DROP TABLE " + Words.name(probe));
    statements.addAll(rebuild.statements());
    return statements;
  }

  private void checkSupported() throws UntranslatableException, SQLException {
    if (has(before, TableElements.Kind.GENERATED) || has(after, TableElements.Kind.GENERATED)) {
      throw new UntranslatableException("redefining a generated column; drop it and add it again");
    }
    if (has(before, TableElements.Kind.PRIMARY_KEY) != has(after, TableElements.Kind.PRIMARY_KEY)
        || !Objects.equals(before.integerKey(), after.integerKey())) {
      throw new UntranslatableException("changing the primary key with TO; rebuild the table");
    }
    if (schema.convertsValues() && changesType()) {
      throw new UntranslatableException(
          "another type after TO in the standard mode; use ALTER COLUMN … TYPE");
    }
  }

  private boolean has(TableElements table, TableElements.Kind kind) {
    return table.clause(kind, column) != null;
  }

  private boolean changesType() throws InvalidStatementException {
    return !SqlNames.same(typeIn(before), typeIn(after));
  }

  private String typeIn(TableElements table) throws InvalidStatementException {
    return table.words().text(table.column(column).type()).replace(" ", "");
  }

  private boolean mayAffectForeignKeys(TableElements table) throws InvalidStatementException {
    Words.Range definition = table.column(column).tokens();
    return Stream.of("REFERENCES", "UNIQUE", "COLLATE")
        .anyMatch(word -> table.words().contains(definition, word));
  }
}
