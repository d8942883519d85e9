package dev.lockstep.sql.translate.ddl;

import dev.lockstep.sql.catalog.SchemaReader;
import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.error.UntranslatableException;
import dev.lockstep.sql.syntax.Alteration;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.text.SqlToken;
import dev.lockstep.sql.text.Words;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Translates DDL written in standard SQL or for H2, HSQLDB and PostgreSQL. One statement may become
 * several SQLite statements.
 */
public final class Definitions {
  private Definitions() {}

  /**
   * Translates a DDL statement to one or more SQLite statements, or returns null if its syntax is
   * not recognized. Each statement may depend on those before it, so only the first is certain to
   * compile against the current schema.
   */
  public static List<String> translate(Words words, SchemaReader schema)
      throws UntranslatableException, SQLException {
    String plain = plain(words, schema);
    if (plain != null) {
      List<String> further = translate(Words.of(plain), schema);
      return further != null ? further : List.of(plain);
    }
    if (words.are(0, "ALTER")) {
      SchemaNames.check(words, words.afterName(2) - 1);
    }
    StatementTree tree = parse(words);
    if (tree instanceof StatementTree.Truncate truncate) {
      return List.of(Truncation.translate(words.sql(), truncate));
    } else if (tree instanceof Definition.Drop drop) {
      return drop.kind() == Definition.ObjectKind.SEQUENCE
          ? Sequences.drop(words.sql(), drop, schema)
          : drop(words, drop, schema);
    } else if (tree instanceof Definition.Comment comment) {
      return CommentOn.translate(comment, schema);
    } else if (tree instanceof Definition.CreateSequence create && !create.head().temporary()) {
      return Sequences.create(words.sql(), create, schema);
    } else if (tree instanceof Definition.AlterSequence alter) {
      return Sequences.alter(words.sql(), alter, schema);
    } else if (words.are(0, "ALTER")) {
      return alterTable(words, tree, schema);
    } else if (words.are(0, "CREATE")) {
      return words.are(1, "TABLE") ? IdentityColumn.translate(words, schema) : index(words, schema);
    }
    return null;
  }

  /** Returns null for queries and the like, and after a syntax error, which SQLite has reported. */
  private static StatementTree parse(Words words) {
    try {
      return words.isOneOf(0, "CREATE", "ALTER", "DROP", "COMMENT", "TRUNCATE")
          ? new SqlParser(words.sql(), Dialect.EXTENDED).parseStatement()
          : null;
    } catch (StatementException e) {
      return null;
    }
  }

  private static List<String> alterTable(Words words, StatementTree tree, SchemaReader schema)
      throws UntranslatableException, SQLException {
    if (tree instanceof Definition.AlterTable alter && alter.actions().size() == 1) {
      SchemaNames.check(alter.name());
      Alteration action = alter.actions().get(0);
      if (action instanceof Alteration.DropConstraint drop) {
        return DroppedConstraint.translate(alter.name().name(), drop, schema);
      } else if (action instanceof Alteration.AddConstraint add) {
        return new AddedConstraint(words, alter.name(), add.constraint(), schema).translate();
      }
    }
    List<String> statements = ChangedType.translate(words, schema);
    if (statements == null) {
      statements = RedefinedColumn.translate(words, schema);
    }
    return statements != null ? statements : ChangedDefault.translate(words, schema);
  }

  /**
   * Rewrites one piece of syntax that SQLite lacks, such as the ONLY in {@code ALTER TABLE ONLY}.
   * Returns the new statement, or null if there is nothing to rewrite.
   */
  private static String plain(Words words, SchemaReader schema) throws SQLException {
    if (words.are(0, "ALTER", "TABLE", "ONLY") && !CompoundDefinition.isAction(words, 3)) {
      return "ALTER TABLE " + words.text(3, words.size());
    }
    String plain = words.are(0, "ALTER") ? AlterConditions.decided(words, schema) : null;
    if (plain != null || !words.isOneOf(0, "CREATE", "ALTER") || !words.are(1, "TABLE")) {
      return plain;
    }
    plain = withoutPrecision(words);
    return plain != null ? plain : ColumnDefaults.inSqlite(words);
  }

  /**
   * Removes the precision from types such as {@code TIMESTAMP(9) WITH TIME ZONE}, because SQLite
   * allows no words after a precision. Returns null if there is no such type.
   */
  private static String withoutPrecision(Words words) {
    StringBuilder out = new StringBuilder();
    int written = 0;
    for (int i = 2; i < words.size(); i++) {
      boolean zoned =
          words.isOneOf(i + 1, "WITH", "WITHOUT")
              && (words.are(i + 2, "TIME", "ZONE") || words.are(i + 2, "LOCAL", "TIME", "ZONE"));
      if (zoned && words.isSymbol(i, ')') && words.isSymbol(i - 2, '(')) {
        out.append(words.sql(), written, words.tokens().get(i - 2).start());
        written = words.tokens().get(i).end();
      }
    }
    return written == 0 ? null : out.append(words.sql().substring(written)).toString();
  }

  /** Translates a trailing {@code IF EXISTS} in DROP, and CASCADE or RESTRICT in DROP TABLE. */
  private static List<String> drop(Words words, Definition.Drop tree, SchemaReader schema)
      throws UntranslatableException, SQLException {
    boolean behaves = tree.behavior() != null;
    boolean endsWithName = words.range(tree.name().span()).end() == words.size();
    if (endsWithName || (behaves && tree.kind() != Definition.ObjectKind.TABLE)) {
      return null;
    }
    // Refuse DROP TABLE … CASCADE or RESTRICT if something refers to the table. In standard SQL,
    // CASCADE drops the referencing foreign keys, whereas SQLite would delete the referencing rows.
    String table = tree.name().name();
    String dependent = behaves ? schema.dependent(table) : null;
    if (dependent != null && schema.isUsed(table)) {
      throw new UntranslatableException(
          "dropping a table that " + dependent + " refers to; drop " + dependent + " first");
    }
    String condition = tree.ifExists() ? " IF EXISTS " : " ";
    String drop = "DROP " + words.text(1, 2) + condition + tree.name().span().in(words.sql());
    return behaves && dependent == null ? List.of(drop, requireUnreferenced(table)) : List.of(drop);
  }

  /** Returns a statement that fails if another client has added a foreign key to the table. */
  private static String requireUnreferenced(String table) {
    String error =
        TableDefinition.error(
            SqlState.DEPENDENT_OBJECTS_STILL_EXIST.code(),
            "a new foreign key refers to table " + table + "; drop it first");
    return ("SELECT %s FROM main.sqlite_schema AS t CROSS JOIN temp.pragma_foreign_key_list(t.name,"
            + " 'main') AS k WHERE t.type = 'table' AND t.rootpage > 0 AND k.`table` = %s"
            + " COLLATE NOCASE")
        .formatted(error, Words.string(table));
  }

  /**
   * Translates CREATE INDEX: generates a missing name and drops {@code USING}, since SQLite has
   * only one kind of index.
   */
  private static List<String> index(Words words, SchemaReader schema) throws SQLException {
    int index = words.are(1, "UNIQUE") ? 2 : 1;
    if (!words.are(index, "INDEX")) {
      return null;
    }
    int on = index + 1;
    while (on < words.size() && !words.are(on, "ON") && !words.isSymbol(on, '(')) {
      on++;
    }
    int afterTable = words.afterName(on + 1);
    boolean usual =
        words.are(afterTable, "USING") && words.isOneOf(afterTable + 1, "BTREE", "HASH");
    int open = usual ? afterTable + 2 : afterTable;
    if (!words.are(on, "ON") || afterTable == on + 1 || !words.isSymbol(open, '(')) {
      return null;
    }
    String name =
        on > index + 1
            ? words.text(index + 1, on)
            : Words.name(unusedName(words, afterTable - 1, open, "idx", schema));
    // Move the schema name from the table to the generated index name. SQLite accepts "CREATE INDEX
    // main.i ON t", but not "CREATE INDEX i ON main.t".
    String inSchema = on == index + 1 && afterTable == on + 4 ? words.text(on + 1, on + 3) : "";
    return List.of(
        words.text(0, index + 1)
            + " "
            + inSchema
            + name
            + " ON "
            + words.text(afterTable - 1, afterTable)
            + " "
            + words.text(open, words.size()));
  }

  /**
   * Returns an unused name in PostgreSQL's style, such as {@code table_column_idx}.
   *
   * @param table the token index of the table name
   * @param open the token index of the column list's opening parenthesis
   */
  static String unusedName(Words words, int table, int open, String ending, SchemaReader schema)
      throws SQLException {
    String columns =
        words.items(open + 1, words.close(open)).stream()
            .map(item -> column(words, item))
            .collect(Collectors.joining("_"));
    return schema.unusedName(words.unquoted(table) + "_" + columns + "_" + ending);
  }

  private static String column(Words words, Words.Range item) {
    boolean plain =
        item.size() > 0
            && !words.is(item.begin(), SqlToken.Type.STRING)
            && words.afterName(item.begin()) == item.begin() + 1
            && (item.size() == 1 || words.isOneOf(item.begin() + 1, "ASC", "DESC", "COLLATE"));
    return plain ? words.unquoted(item.begin()) : "expr";
  }
}
