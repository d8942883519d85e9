package dev.lockstep.sql.translate.ddl;

import dev.lockstep.sql.catalog.SchemaReader;
import dev.lockstep.sql.error.InvalidStatementException;
import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.error.UntranslatableException;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.ObjectName;
import dev.lockstep.sql.text.SqlToken;
import dev.lockstep.sql.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Translates {@code ALTER TABLE … ADD CONSTRAINT} for keys, which SQLite lacks.
 *
 * <p>A primary key rebuilds the table. A unique key becomes a unique index. A foreign key changes
 * only the table's stored definition. It is first tried on a scratch table filled with the existing
 * values, so that SQLite validates both the key and the rows.
 */
final class AddedConstraint {
  private final Words words;
  private final Constraint added;
  private final SchemaReader schema;

  /** The token index of the unqualified table name. */
  private final int table;

  /** The token index of UNIQUE, FOREIGN or PRIMARY. */
  private final int kind;

  AddedConstraint(Words words, ObjectName table, Constraint added, SchemaReader schema) {
    this.words = words;
    this.schema = schema;
    this.added = added;
    this.table = words.range(table.span()).end() - 1;
    this.kind = words.range(added.span()).begin() + (isNamed() ? 2 : 0);
  }

  /** Returns the equivalent SQLite statements, or null for other constraints and clauses. */
  List<String> translate() throws UntranslatableException, SQLException {
    if (added.rule() instanceof Constraint.Unique key && key.onConflict() == null) {
      return unique();
    } else if (added.rule() instanceof Constraint.PrimaryKey key && key.onConflict() == null) {
      return primaryKey();
    } else if (added.rule() instanceof Constraint.ForeignKey key
        && key.match() == null
        && key.reactions().stream().noneMatch(each -> each.event() == Definition.Event.INSERT)) {
      return foreignKey(key);
    }
    return null;
  }

  private boolean isNamed() {
    return added.name() != null;
  }

  private TableDefinition definition() throws InvalidStatementException, SQLException {
    return schema.requireDefinition(words.unquoted(table));
  }

  private List<String> primaryKey() throws InvalidStatementException, SQLException {
    TableDefinition present = definition();
    String changed = present.beginning() + present.with(added.span().in(words.sql()));
    return new TableRebuild(present, changed, schema).requireKeyValues().statements();
  }

  private List<String> unique() throws SQLException {
    int open = kind + 1;

    String name =
        isNamed()
            ? words.text(kind - 1, kind)
            : Words.name(Definitions.unusedName(words, table, open, "key", schema));
    return List.of(
        "CREATE UNIQUE INDEX "
            + name
            + " ON "
            + words.text(table, table + 1)
            + " "
            + withBackticks(Words.of(words.text(open, words.size()))));
  }

  /** Requotes a key's columns. SQLite would take an unknown name in double quotes for a text. */
  private static String withBackticks(Words key) {
    List<Integer> columns = key.items(1, key.size() - 1).stream().map(Words.Range::begin).toList();
    return key.replaceEach(
        i ->
            columns.contains(i) && key.is(i, SqlToken.Type.QUOTED)
                ? Words.name(key.unquoted(i))
                : null);
  }

  private List<String> foreignKey(Constraint.ForeignKey rule)
      throws UntranslatableException, SQLException {
    Words.Range parent = words.range(rule.parent().span());
    int deferral =
        rule.deferral() == null ? words.size() : words.range(rule.deferral().span()).begin();
    TableDefinition present = definition();
    // SQLite allows no schema name after REFERENCES: both tables are in the same schema.
    String references = " REFERENCES " + words.text(parent.end() - 1, deferral);
    String key = "FOREIGN KEY " + words.text(kind + 2, parent.begin() - 1) + references;
    String constraint =
        (isNamed() ? words.text(kind - 2, kind) + " " : "")
            + key
            + (deferral < words.size() ? " " + words.text(deferral, words.size()) : "");
    return statements(present, key, constraint, rule.columns());
  }

  private List<String> statements(
      TableDefinition present, String key, String constraint, List<String> columns)
      throws InvalidStatementException, SQLException {
    String scratch = schema.scratchName(present.name() + "_foreign_key");
    String check = Words.name(scratch);
    // Requote the column names with backticks. SQLite would treat an unknown name in double quotes
    // as a string literal.
    String list = columns.stream().map(Words::name).collect(Collectors.joining(", "));
    String changed = present.with(constraint);
    present.checkSyntax(present.beginning() + changed, schema);
    List<String> statements = new ArrayList<>();
    statements.add("CREATE TABLE " + check + " (" + list + ", " + key + ")");
    statements.add(
        "INSERT INTO "
            + check
            + " SELECT DISTINCT "
            + list
            + " FROM "
            + Words.name(present.name()));
    statements.add(requireParents(scratch));
    statements.add("DROP TABLE " + check);
    statements.addAll(present.replacedBy(present.beginning() + changed));
    return statements;
  }

  /**
   * Returns a check for the case that keys are deferred, when DROP TABLE would hide a violation.
   */
  private static String requireParents(String table) {
    return ("DELETE FROM %s WHERE (SELECT CASE WHEN NOT foreign_keys THEN 0"
            + " WHEN EXISTS (SELECT 1 FROM pragma_foreign_key_check(%s)) THEN %s END"
            + " FROM pragma_foreign_keys)")
        .formatted(
            Words.name(table),
            Words.string(table),
            TableDefinition.error(
                SqlState.FOREIGN_KEY_VIOLATION.code(), "FOREIGN KEY constraint failed"));
  }
}
